# Shared by compose.sh, docker.sh and kubernetes.sh, which are called as SCRIPT DIR VERB:
#
#   up EXAMPLE   starts a node of node.sh in DIR/node, and the example on it
#   catamaran    builds the image of CHECKOUT's release archive, and loads it
#   down         removes the example from a given engine or Kubernetes, and ends the node
#
# They read these variables:
#
#   RELEASES          the running Nacos release, and then the targets
#   OPTIONS           the options and the direction of the scenario
#   SETTINGS          KEY=VALUE words, which every server gets beside logins and a smaller heap
#   NACOS_IMAGE       the servers' image, with %s for the release
#   CATAMARAN_IMAGE, MYSQL_IMAGE
#   CACHE, CHECKOUT, NACOS_DOCKER, NACOS_K8S, JAVA8, JAVA17, MYSQL   folders
#
# Images below localhost/ are built here. DIR has the distributions, as nacos-server-RELEASE.tar.gz.
# The Nacos users are "nacos" (admin) and "application", both with the password "test-password".
# shellcheck shell=bash
set -euo pipefail

(($# >= 2)) || { sed -sn '1,/^[^#]/s/^# //p' "$0" "${BASH_SOURCE[0]}" >&2; exit 2; }
here=$(dirname "$(realpath "$0")")
dir=$(realpath -m "$1") verb=$2 example=${3:-}
from=${RELEASES:-}
from=${from%% *}
NODE_IP=10.244.0.1
READINESS=http://127.0.0.1:8848/nacos/v1/console/health/readiness
[[ $from != 3.* ]] || READINESS=http://127.0.0.1:8848/nacos/v3/admin/core/state/readiness
MYSQL_OPTIONS=(--no-defaults --user=root --datadir=/var/lib/mysql --performance-schema=OFF --skip-log-bin)
# like the examples' MySQL 5.7, any server takes native passwords without TLS
MYSQL_NETWORK=(--loose-mysql-native-password=ON --tls-version= --loose-mysqlx=OFF --skip-name-resolve)

run() { "$here/node.sh" run "$dir/node" "$@"; }
load() { "$here/node.sh" load "$dir/node" "$1"; }
has() { [[ " $OPTIONS " = *" $1 "* ]]; }
is_given() { [ -f "$dir/node/given" ]; }
image() { echo "${NACOS_IMAGE/\%s/$1}"; }
schema() { "$here/nacos-database.sh" "$dir/nacos-server-$from.tar.gz"; }

# wait_for WHAT COMMAND...
wait_for() {
    local deadline=$((SECONDS + 600))
    echo "$(date +%T) waiting for $1"
    until "${@:2}" </dev/null >"$dir/wait.log" 2>&1; do
        ((SECONDS < deadline)) || { echo "timed out waiting for $1: $(<"$dir/wait.log")" >&2; exit 1; }
        sleep 2
    done
}

# await_server NAME COMMAND...: the command runs its arguments in the server's container.
await_server() {
    wait_for "$1" "${@:2}" curl -fsm 5 $READINESS
    wait_for "$1 to load its peers' instances" "${@:2}" sh -c 'grep -qE "load (snapshot )?data success" logs/*-distro.log'
    # a new cluster of 1.4 changes its raft, while a late server misses writes
    [[ $from != 1.4* ]] || wait_for "$1 to leave the old raft" "${@:2}" grep -q 'close old raft' logs/naming-raft.log
}

# Later images ignore init.d/custom.properties.
reads_custom_properties() { grep -q init.d "$NACOS_DOCKER/$from/build/bin/docker-startup.sh"; }

# server_variables SETTINGS: prints one variable per line.
server_variables() {
    local setting options=${CATAMARAN_IT_JAVA_OPTIONS:-}
    for setting in $1; do options+=" -D$setting"; done
    printf '%s\n' JVM_XMS=256m JVM_XMX=512m JVM_XMN=128m NACOS_AUTH_ENABLE=true ${options:+"JAVA_OPT=${options# }"}
    # from 1.4.5 and 2.2.1 on, logins need these, and the image has none
    [[ $from = @(1.3.*|1.4.[0-4]|2.[01].*) ]] || printf '%s\n' NACOS_AUTH_IDENTITY_KEY=serverIdentity NACOS_AUTH_IDENTITY_VALUE=security \
        NACOS_AUTH_TOKEN=SecretKey012345678901234567890123456789012345678901234567890123456789
    # the workload edits instances through the admin routes of v1
    [[ $from != 3.[01].* ]] || printf '%s\n' NACOS_CORE_API_COMPATIBILITY_{ADMIN,CONSOLE}_ENABLED=true
    # the workload has a Chinese data id
    [[ $1 != *param.check* ]] || echo LANG=C.UTF-8
}

database_variables() {
    printf '%s\n' SPRING_DATASOURCE_PLATFORM=mysql MYSQL_SERVICE_{"HOST=$1",DB_NAME=nacos_devtest,USER=nacos,PASSWORD=nacos}
}

# The harness's own node has no route out, so this machine's engine fetches a given image for it.
fetch_image() {
    if ! is_given; then
        docker image inspect "$1" >/dev/null 2>&1 || docker pull "$1"
        docker save -o "$dir/image.tar" "$1"
        load "$dir/image.tar"
        rm "$dir/image.tar"
    elif [ ! -e "$dir/node/kubeconfig" ]; then
        run docker image inspect "$1" >/dev/null 2>&1 || run docker pull "$1"
    fi
}

load_nacos_images() {
    local release java
    for release in $RELEASES; do
        java=$JAVA8
        [[ $release != 3.* ]] || java=$JAVA17
        if [[ $NACOS_IMAGE = localhost/* ]]; then
            load "$("$here/images.sh" nacos "$CACHE" "$(readlink "$dir/nacos-server-$release.tar.gz")" "$NACOS_DOCKER/$release" "$java")"
        else
            fetch_image "$(image "$release")"
        fi
    done
}

# Runs a command beside the engine that builds images.
build() { DOCKER_BUILDKIT=0 run "$@"; }

load_catamaran_image() {
    [[ $CATAMARAN_IMAGE = localhost/* ]] || { fetch_image "$CATAMARAN_IMAGE"; return; }
    local cache java
    cache=$CACHE/checkout-$(cksum <<<"$CHECKOUT" | cut -d' ' -f1)
    java=$("$here/images.sh" java "$CACHE" "$JAVA17")
    mkdir -p "$cache"
    ln -sf "$java" "$cache"
    load "$(build "$here/images.sh" catamaran "$cache" "$CHECKOUT")"
    has undo || return 0
    # Its verbs are sound, so that no check sees the fault, but its member gets another token secret.
    build docker load -i "$cache/catamaran.tar"
    build docker build -q --network none -t localhost/catamaran:wrong-secret - <<'END'
FROM localhost/catamaran:test
RUN sed -i '$i sed s/SecretKey0/MistakeKy0/g $CATAMARAN_SETTINGS >/tmp/settings.json; \
export CATAMARAN_SETTINGS=/tmp/settings.json' /home/nacos/bin/docker-startup.sh
END
    load_built localhost/catamaran:wrong-secret
}

load_built() {
    build docker save -o "$dir/image.tar" "$1"
    load "$dir/image.tar"
    rm "$dir/image.tar"
}

load_mysql_image() {
    [[ $MYSQL_IMAGE = localhost/* ]] || { fetch_image "$MYSQL_IMAGE"; return; }
    load "$("$here/images.sh" java "$CACHE" "$JAVA17")"
    cat >"$dir/Dockerfile" <<END
FROM localhost/java:17
COPY . /opt/mysql
ENV PATH=/opt/mysql/bin:\$PATH
CMD mkdir -p /var/lib; mysqld ${MYSQL_OPTIONS[*]} --initialize-insecure; exec mysqld ${MYSQL_OPTIONS[*]} ${MYSQL_NETWORK[*]}
END
    tar -c -C "$dir" Dockerfile -C "$MYSQL" bin/mysql bin/mysqld lib share | build docker build -q --network none -t "$MYSQL_IMAGE" -
}

# fill_database COMMAND...: the command runs its arguments in MySQL's container.
fill_database() {
    # the official image first runs a server without a port
    wait_for MySQL "$@" bash -c ': </dev/tcp/127.0.0.1/3306 && mysql -uroot -e "SELECT 1"'
    schema | "$@" mysql -uroot
}

start_database_on_node() {
    run "$MYSQL/bin/mysqld" "${MYSQL_OPTIONS[@]}" --initialize-insecure
    run "$MYSQL/bin/mysqld" "${MYSQL_OPTIONS[@]}" "${MYSQL_NETWORK[@]}" --daemonize --socket=/run/mysql.sock --log-error="$dir/node/log/mysql.log"
    schema | run "$MYSQL/bin/mysql" --no-defaults -uroot --socket=/run/mysql.sock
}

# A given engine may run other things. The examples' names must be free, since "down" removes them.
start_engine() {
    local taken
    "$here/node.sh" up "$dir/node" docker
    taken=$(run docker ps --all --format '{{.Names}}' --filter 'name=^(nacos|mysql$)')
    [ -z "$taken" ] || { echo "the engine has containers with the examples' names; use another engine: $taken" >&2; exit 1; }
    touch "$dir/node/owned"
}

remove_example() {
    local network=catamaran-it ids
    for network in $(run docker network ls --format '{{.Name}}' --filter "name=^$network"); do
        ids=$(run docker ps --all --quiet --filter "network=$network")
        [ -z "$ids" ] || run xargs docker rm --force --volumes <<<"$ids"
        run docker network rm "$network"
    done
}

main() {
    case $verb in
    up) up ;;
    catamaran) with_builder load_catamaran_image ;;
    down)
        if is_given && [ -e "$dir/node/owned" ]; then remove_example; fi
        rm -f "$dir/node/owned"
        "$here/node.sh" down "$dir/builder"
        "$here/node.sh" down "$dir/node"
        ;;
    *) echo "unknown verb $verb; run $0 without arguments for help" >&2 && exit 2 ;;
    esac
}

with_builder() { "$@"; }
