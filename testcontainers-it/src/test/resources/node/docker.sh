#!/bin/bash
# Runs Nacos by docker run. The examples are:
#   single   one server on Derby without a volume. Its tag latest has moved on since its start
#   cluster  three servers without a volume for data, at 172.16.238.10 to 12
#   hosts    three servers on the networks of the hosts 10.244.0.11 to 13, each with its own engine
#            and sshd; see DIR/ssh-config. The third server is a Compose project
. "$(dirname "$0")/common.sh"

NET=172.16.238

on() { run ssh -F "$dir/ssh-config" "root@${NODE_IP}$1" "$(printf '%q ' "${@:2}")"; }

load() {
    local n
    [ -e "$dir/ssh-config" ] || { run docker load -i "$1"; return; }
    for n in 1 2 3; do on $n docker load -i "$1"; done
}

start_single() {
    # on a given engine, "down" finds the containers by their network
    ! is_given || options+=(--network catamaran-it)
    ! has small || options+=(-p 9848:9848)
    run docker tag "$old" localhost/nacos-server:latest
    run docker run -d --name nacos "${options[@]}" -p 8848:8848 -e MODE=standalone localhost/nacos-server
    is_given || run docker rmi "$old"
    run docker tag "$(image "${RELEASES##* }")" localhost/nacos-server:latest
    run "$here/nacos-users.sh" 127.0.0.1:8848 "$from"
}

start_cluster() {
    local n
    load_mysql_image
    run docker run -d --name mysql --network catamaran-it --ip $NET.13 -e MYSQL_ALLOW_EMPTY_PASSWORD=yes "$MYSQL_IMAGE"
    fill_database run docker exec -i mysql
    { echo "NACOS_SERVERS=$(echo $NET.{10,11,12}:8848)" && database_variables mysql; } >>"$dir/nacos.env"
    for n in 1 2 3; do
        run docker run -d --name "nacos$n" "${options[@]}" --network catamaran-it --ip $NET.$((9 + n)) -v "$dir/logs/$n:/home/nacos/logs" "$old"
    done
    for n in 1 2 3; do await_server "nacos$n" run docker exec "nacos$n"; done
}

# A host has its own network, /run and name, inside the node's.
start_host() {
    run setsid -f unshare --net --mount --uts bash -e -s "$1" "$dir" >"$dir/node/log/host$1.log" 2>&1 <<'END'
hostname "host$1"
mount -t tmpfs tmpfs /run
mkdir /run/sshd
ip link add eth0 type veth peer name "host$1" netns 1
nsenter --target 1 --net ip link set "host$1" master cni0 up
ip address add "10.244.0.1$1/24" dev eth0
ip link set eth0 up
ip link set lo up
ip route add 10.245.0.0/24 via 10.244.0.1
containerd --config "$2/node/containerd.toml" --root "/var/lib/host$1/containerd" </dev/null &
"$(command -v sshd)" -f /dev/null -h "$2/key" -o "AuthorizedKeysFile $2/key.pub" -o "StrictModes no"
exec dockerd --containerd /run/containerd/containerd.sock --data-root "/var/lib/host$1/docker" --exec-opt native.cgroupdriver=cgroupfs
END
    echo "$NODE_IP$1 host$1" >>"$dir/node/hosts"
    wait_for "host $1" on "$1" docker info
}

boot_hosts() {
    local n
    ssh-keygen -q -t ed25519 -N '' -f "$dir/key"
    echo "* $(<"$dir/key.pub")" >"$dir/known-hosts"
    printf '%s\n' "IdentityFile $dir/key" "UserKnownHostsFile $dir/known-hosts" >"$dir/ssh-config"
    run iptables -P FORWARD ACCEPT
    for n in 1 2 3; do start_host $n; done
}

start_hosts() {
    local n
    start_database_on_node
    { echo "NACOS_SERVERS=$(echo "${NODE_IP}"{1,2,3}:8848)" && database_variables "$NODE_IP"; } >>"$dir/nacos.env"
    for n in 1 2; do
        on $n docker run -d --name nacos "${options[@]}" --network host -e NACOS_SERVER_IP=$NODE_IP$n -v "$dir/logs/$n:/home/nacos/logs" "$old"
    done
    cat >"$dir/compose.yaml" <<END
services:
  nacos:
    image: $old
    container_name: nacos
    network_mode: host
    restart: always
    env_file: nacos.env
    environment: {NACOS_SERVER_IP: ${NODE_IP}3}
    volumes: ["$custom", "./logs/3:/home/nacos/logs", "./data:/home/nacos/data"]
END
    on 3 "$(run sh -c 'command -v docker-compose')" -f "$dir/compose.yaml" up -d
    for n in 1 2 3; do await_server "server $n" on $n docker exec nacos; done
}

up() {
    local settings=$SETTINGS
    start_engine
    if [ "$example" = hosts ]; then boot_hosts; else run docker network create --subnet $NET.0/24 catamaran-it; fi
    load_catamaran_image
    load_nacos_images
    old=$(image "$from") custom=$dir/custom.properties:/home/nacos/init.d/custom.properties
    options=(--restart always --memory 2g --log-opt max-size=50m --env-file "$dir/nacos.env")
    tr ' ' '\n' <<<"$settings" >"$dir/custom.properties"
    if reads_custom_properties; then options+=(-v "$custom") settings=; fi
    server_variables "$settings" >"$dir/nacos.env"
    # Java 17 refuses this flag of Java 8, so a target of 3.x would rightly fail its trial
    [[ " $RELEASES" = *" 3."* ]] || echo JAVA_TOOL_OPTIONS=-XX:+PrintGCDateStamps >>"$dir/nacos.env"
    "start_$example"
}

main
