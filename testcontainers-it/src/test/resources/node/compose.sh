#!/bin/bash
# Starts an example cluster of nacos-docker on a Docker engine of node.sh, in DIR/node. The example
# gets other images, smaller heaps, logins, the Prometheus route and a form size of 10 MB.
#
#   compose.sh DIR EXAMPLE CACHE CHECKOUT NACOS_DOCKER NACOS1 NACOS2 JAVA8 JAVA17 MYSQL
#
# EXAMPLE is hostname or ip, and its file is DIR/project/example/cluster-EXAMPLE.yaml; or it is
# standalone, for standalone-derby.yaml. The source NACOS1 and the target NACOS2
# are named nacos-server-VERSION.tar.gz, and NACOS_DOCKER/VERSION is nacos-docker of each.
# The Nacos users are "nacos" (admin) and "application", both with the password "test-password".
# End it with: node.sh down DIR/node
set -euo pipefail

FORM_SIZE=server.tomcat.max-http-form-post-size=10MB
METRICS=management.endpoints.web.exposure.include=prometheus

[ $# = 10 ] || { sed -n '2,/^set /s/^# \?//p' "$0" >&2; exit 2; }
here=$(dirname "$(realpath "$0")")
dir=$(realpath -m "$1") example=$2 cache=$3 checkout=$4 sources=$5 nacos1=$6 nacos2=$7 java8=$8 java17=$9 mysql=${10}
file=$dir/project/example/cluster-$example.yaml
[ "$example" != standalone ] || file=$dir/project/example/standalone-derby.yaml

run() { "$here/node.sh" run "$dir/node" "$@"; }
sql() { run docker exec -i mysql /opt/mysql/bin/mysql --no-defaults -uroot "$@"; }
version() { basename "$1" .tar.gz | sed 's/^nacos-server-//'; }

# wait_for WHAT COMMAND...
wait_for() {
    local deadline=$((SECONDS + 600))
    until "${@:2}" </dev/null >/dev/null 2>&1; do
        ((SECONDS < deadline)) || { echo "compose.sh: waited in vain for $1" >&2; exit 1; }
        sleep 1
    done
}

load_images() {
    local archive java
    run docker load -i "$("$here/images.sh" java "$cache" "$java17")"
    run docker load -i "$(run "$here/images.sh" catamaran "$cache" "$checkout")"
    for archive in "$nacos1" "$nacos2"; do
        java=$java8
        [[ $(version "$archive") != 3.* ]] || java=$java17
        run docker load -i "$("$here/images.sh" nacos "$cache" "$archive" "$sources/$(version "$archive")" "$java")"
    done
    [ "$example" != standalone ] || return 0
    # like the example's MySQL 5.7, it takes native passwords without TLS
    cat >"$dir/Dockerfile" <<'END'
FROM localhost/java:17
COPY . /opt/mysql
ENV SERVER="/opt/mysql/bin/mysqld --no-defaults --user=root --datadir=/var/lib/mysql --performance-schema=OFF --skip-log-bin"
CMD $SERVER --initialize-insecure; exec $SERVER --loose-mysql-native-password=ON --tls-version= --loose-mysqlx=OFF --skip-name-resolve
END
    tar -c -C "$dir" Dockerfile -C "$mysql" bin/mysql bin/mysqld lib share |
        DOCKER_BUILDKIT=0 run docker build -q --network none -t localhost/mysql:8 -
}

copy_example() {
    mkdir "$dir/project"
    cp -r "$sources/$(version "$nacos1")"/{example,env} "$dir/project"
    sed -Ei "s|image: nacos/nacos-server.*|image: localhost/nacos-server:$(version "$nacos1")|
        s#image: (nacos/nacos-|example/)mysql.*#image: localhost/mysql:8#
        /^    build:/,/dockerfile:/d; s|\"mysqladmin\".*|\"true\" ]|" "$file"
    if [ "$example" = standalone ]; then
        sed -i '/^  prometheus:/,$d; s/^\( *\)- MODE=standalone/&\n\1- NACOS_AUTH_ENABLE=true/' "$file"
        printf '\n%s\n' "$FORM_SIZE" >>"$dir/project/example/init.d/custom.properties"
        return
    fi
    printf '\n%s' JVM_XMS=256m JVM_XMX=512m JVM_XMN=128m NACOS_AUTH_ENABLE=true >>"$dir/project/env/nacos-$example.env"
    if grep -q custom.properties "$file"; then
        printf '\n%s\n' "$FORM_SIZE" >>"$dir/project/example/init.d/custom.properties"
    else
        local options="-D$FORM_SIZE -D$METRICS"
        # the applications have long metadata and a Chinese data id
        if [[ $(version "$nacos1") = 2.[3-9]* ]]; then
            options+=" -Dnacos.core.param.check.enabled=false"
            printf '\n%s' LANG=C.UTF-8 >>"$dir/project/env/nacos-$example.env"
        fi
        printf '\n%s\n' "JAVA_OPT=$options" >>"$dir/project/env/nacos-$example.env"
    fi
}

start_database() {
    run docker compose -f "$file" up -d mysql
    wait_for MySQL sql -e 'SELECT 1'
    "$here/nacos-database.sh" "$nacos1" | sql
}

start_nacos() {
    local n
    run docker compose -f "$file" up -d
    for n in 1 2 3; do
        wait_for "nacos$n" run docker exec "nacos$n" curl -fsm 5 http://127.0.0.1:8848/nacos/v1/console/health/readiness
        # a new cluster of 1.4 changes its raft, while a late server misses writes
        [[ $(version "$nacos1") != 1.* ]] || wait_for "nacos$n to leave the old raft" run docker exec "nacos$n" grep -q 'close old raft' logs/naming-raft.log
    done
}

"$here/node.sh" up "$dir/node" docker
mkdir -p "$dir/node/.docker/cli-plugins"
ln -s "$(run sh -c 'command -v docker-compose')" "$dir/node/.docker/cli-plugins/"
load_images
copy_example
if [ "$example" = standalone ]; then
    run docker compose -f "$file" up -d
    run "$here/nacos-users.sh" 10.244.0.1:8848
else
    start_database
    start_nacos
fi
