#!/bin/bash
# Starts Nacos by docker run on a node of node.sh, in DIR/node, with logins, small heaps, and a
# mounted custom.properties for the Prometheus route and a form size of 10 MB.
#
#   docker.sh DIR EXAMPLE CACHE CHECKOUT NACOS_DOCKER NACOS1 NACOS2 JAVA8 JAVA17 MYSQL
#
# EXAMPLE is one of these. The other arguments are those of compose.sh.
#   single  one server on Derby without a volume. Its tag latest has moved on since its start
#   hosts   three servers on the networks of the hosts 10.244.0.11 to 13, each with its own engine
#           and sshd; see DIR/ssh-config. The third server is a Compose project
set -euo pipefail

NODE_IP=10.244.0.1

[ $# = 10 ] || { sed -n '2,/^set /s/^# \?//p' "$0" >&2; exit 2; }
here=$(dirname "$(realpath "$0")")
dir=$(realpath -m "$1") example=$2 cache=$3 checkout=$4 sources=$5 nacos1=$6 nacos2=$7 java8=$8 java17=$9 mysql=${10}

run() { "$here/node.sh" run "$dir/node" "$@"; }
on() { run ssh -F "$dir/ssh-config" "root@${NODE_IP}$1" "$(printf '%q ' "${@:2}")"; }
version() { basename "$1" .tar.gz | sed 's/^nacos-server-//'; }

# wait_for WHAT COMMAND...
wait_for() {
    local deadline=$((SECONDS + 600))
    until "${@:2}" </dev/null >/dev/null 2>&1; do
        ((SECONDS < deadline)) || { echo "docker.sh: waited in vain for $1" >&2; exit 1; }
        sleep 1
    done
}

start_single() {
    for archive in "${archives[@]}"; do run docker load -i "$archive"; done
    run docker tag "$old" localhost/nacos-server:latest
    run docker run -d "${options[@]}" -p 8848:8848 -e MODE=standalone localhost/nacos-server
    run docker rmi "$old"
    run docker tag "localhost/nacos-server:$(version "$nacos2")" localhost/nacos-server:latest
    run "$here/nacos-users.sh" $NODE_IP:8848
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
containerd --config "$2/node/containerd.toml" --root "/var/lib/host$1/containerd" </dev/null &
"$(command -v sshd)" -f /dev/null -h "$2/key" -o "AuthorizedKeysFile $2/key.pub" -o "StrictModes no"
exec dockerd --containerd /run/containerd/containerd.sock --data-root "/var/lib/host$1/docker" --exec-opt native.cgroupdriver=cgroupfs
END
    echo "$NODE_IP$1 host$1" >>"$dir/node/hosts"
    wait_for "host $1" on "$1" docker info
    for archive in "${archives[@]}"; do on "$1" docker load -i "$archive"; done
}

start_hosts() {
    local n hosts=() server=("$mysql/bin/mysqld" --no-defaults --user=root --datadir=/var/lib/mysql --performance-schema=OFF --skip-log-bin)
    ssh-keygen -q -t ed25519 -N '' -f "$dir/key"
    echo "* $(<"$dir/key.pub")" >"$dir/known-hosts"
    printf '%s\n' "IdentityFile $dir/key" "UserKnownHostsFile $dir/known-hosts" >"$dir/ssh-config"
    run iptables -P FORWARD ACCEPT
    for n in 1 2 3; do start_host $n & hosts+=($!); done
    run "${server[@]}" --initialize-insecure
    run "${server[@]}" --daemonize --socket=/run/mysql.sock --log-error="$dir/node/log/mysql.log" \
        --loose-mysql-native-password=ON --tls-version= --loose-mysqlx=OFF --skip-name-resolve
    "$here/nacos-database.sh" "$nacos1" | run "$mysql/bin/mysql" --no-defaults -uroot --socket=/run/mysql.sock
    for n in "${hosts[@]}"; do wait "$n"; done
    printf '%s\n' "NACOS_SERVERS=$(echo "${NODE_IP}"{1,2,3}:8848)" SPRING_DATASOURCE_PLATFORM=mysql \
        MYSQL_SERVICE_{HOST=$NODE_IP,DB_NAME=nacos_devtest,USER=nacos,PASSWORD=nacos} >>"$dir/nacos.env"
    for n in 1 2; do
        on $n docker run -d "${options[@]}" --network host -e NACOS_SERVER_IP=$NODE_IP$n -v "$dir/logs/$n:/home/nacos/logs" "$old"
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
    for n in 1 2 3; do
        wait_for "server $n" run curl -fsm 5 "http://$NODE_IP$n:8848/nacos/v1/console/health/readiness"
        # a new cluster of 1.4 changes its raft, while a late server misses writes
        [[ $old != *:1.* ]] || wait_for "server $n to leave the old raft" grep -q 'close old raft' "$dir/logs/$n/naming-raft.log"
    done
}

"$here/node.sh" up "$dir/node" docker
"$here/images.sh" java "$cache" "$java17"
archives=("$(run "$here/images.sh" catamaran "$cache" "$checkout")")
for archive in "$nacos1" "$nacos2"; do
    archives+=("$("$here/images.sh" nacos "$cache" "$archive" "$sources/$(version "$archive")" "$java8")")
done
printf '%s\n' server.tomcat.max-http-form-post-size=10MB management.endpoints.web.exposure.include=prometheus >"$dir/custom.properties"
# Java 17 refuses the flag of Java 8
printf '%s\n' JVM_XMS=256m JVM_XMX=512m JVM_XMN=128m NACOS_AUTH_ENABLE=true \
    "JAVA_TOOL_OPTIONS=-XX:+PrintGCDateStamps ${CATAMARAN_IT_JAVA_OPTIONS:-}" >"$dir/nacos.env"
old=localhost/nacos-server:$(version "$nacos1") custom=$dir/custom.properties:/home/nacos/init.d/custom.properties
options=(--name nacos --restart always --memory 2g --log-opt max-size=50m --env-file "$dir/nacos.env" -v "$custom")
"start_$example"
