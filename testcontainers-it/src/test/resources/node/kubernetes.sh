#!/bin/bash
# Starts a cluster of nacos-k8s on a Kubernetes of node.sh, in DIR/node. The manifest gets other
# images and pull policies, smaller heaps, no anti-affinity, logins, the Prometheus route and a
# form size of 10 MB.
#
#   kubernetes.sh DIR EXAMPLE CACHE CHECKOUT NACOS_DOCKER NACOS1 NACOS2 JAVA8 JAVA17 MYSQL NACOS_K8S
#
# EXAMPLE is quick-start, chart for the Helm chart in DIR/chart, or standalone for that chart with
# one server on Derby. Each StatefulSet is named nacos. So is the example deployment: one server on
# MySQL without a claim, with its variables from a ConfigMap.
# NACOS_K8S has deploy, helm and plugin of nacos-k8s. The other arguments are those of compose.sh.
# End it with: node.sh down DIR/node
set -euo pipefail

NODE_IP=10.244.0.1
PEER_FINDER=localhost/nacos-peer-finder-plugin
VARIABLES=(JVM_XMS=256m JVM_XMX=512m JVM_XMN=128m NACOS_AUTH_ENABLE=true
    "JAVA_OPT=-Dserver.tomcat.max-http-form-post-size=10MB -Dmanagement.endpoints.web.exposure.include=prometheus")
# from 2.2.1 on, logins need these, and the image has none
KEYS=(NACOS_AUTH_IDENTITY_KEY=serverIdentity NACOS_AUTH_IDENTITY_VALUE=security
    NACOS_AUTH_TOKEN=SecretKey012345678901234567890123456789012345678901234567890123456789)

[ $# = 11 ] || { sed -n '2,/^set /s/^# \?//p' "$0" >&2; exit 2; }
here=$(dirname "$(realpath "$0")")
dir=$(realpath -m "$1") example=$2 cache=$3 checkout=$4 sources=$5 nacos1=$6 nacos2=$7 java8=$8 java17=$9
mysql=${10} manifests=${11}

run() { "$here/node.sh" run "$dir/node" "$@"; }
build() { DOCKER_BUILDKIT=0 "$here/node.sh" run "$dir/builder" "$@"; }
sql() { run "$mysql/bin/mysql" --no-defaults -uroot --socket=/run/mysql.sock "$@"; }
version() { basename "$1" .tar.gz | sed 's/^nacos-server-//'; }

# wait_for WHAT COMMAND...
wait_for() {
    local deadline=$((SECONDS + 600))
    until "${@:2}" </dev/null >/dev/null 2>&1; do
        ((SECONDS < deadline)) || { echo "kubernetes.sh: waited in vain for $1" >&2; exit 1; }
        sleep 1
    done
}

# Dockerfiles need a Docker engine. The verbs of catamaran:wrong-secret are sound, so that no check
# sees its fault, but its member gets another token secret.
build_images() {
    local java archive
    java=$("$here/images.sh" java "$cache" "$java17")
    "$here/node.sh" up "$dir/builder" docker
    trap '"$here/node.sh" down "$dir/builder"' EXIT
    build docker load -i "$java"
    build docker load -i "$(build "$here/images.sh" catamaran "$cache" "$checkout")"
    build docker build -q --network none -t localhost/catamaran:wrong-secret - <<'END'
FROM localhost/catamaran:test
RUN sed -i '$i sed s/SecretKey0/MistakeKy0/g $CATAMARAN_SETTINGS >/tmp/settings.json; \
export CATAMARAN_SETTINGS=/tmp/settings.json' /home/nacos/bin/docker-startup.sh
END
    cp -r "$manifests/plugin" "$dir/plugin"
    sed -i 's|^FROM .*|FROM localhost/java:17|' "$dir/plugin/Dockerfile"
    build docker build -q --network none -t "$PEER_FINDER:1" "$dir/plugin"
    build docker save -o "$dir/images.tar" localhost/catamaran:{test,wrong-secret} "$PEER_FINDER:1"
    "$here/node.sh" down "$dir/builder"
    trap - EXIT
    rm -rf "$dir/builder"
    archives=("$dir/images.tar")
    for archive in "$nacos1" "$nacos2"; do
        archives+=("$("$here/images.sh" nacos "$cache" "$archive" "$sources/$(version "$archive")" "$java8")")
    done
}

# Like the examples' MySQL 5.7, it takes native passwords without TLS.
start_database() {
    local server=("$mysql/bin/mysqld" --no-defaults --user=root --datadir=/var/lib/mysql
        --performance-schema=OFF --skip-log-bin)
    run "${server[@]}" --initialize-insecure
    run "${server[@]}" --daemonize --socket=/run/mysql.sock --log-error="$dir/node/log/mysql.log" \
        --loose-mysql-native-password=ON --tls-version= --loose-mysqlx=OFF --skip-name-resolve
    "$here/nacos-database.sh" "$nacos1" | sql
    run kubectl apply -f - <<END
{apiVersion: v1, kind: Service, metadata: {name: mysql}, spec: {ports: [{port: 3306}]}}
---
{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, addressType: IPv4,
 metadata: {name: mysql, labels: {kubernetes.io/service-name: mysql}},
 ports: [{name: "", port: 3306}], endpoints: [{addresses: [$NODE_IP]}]}
END
}

# add_volume NAME CLASS
add_volume() {
    mkdir -p "$dir/volumes/$1"
    run kubectl apply -f - <<END
apiVersion: v1
kind: PersistentVolume
metadata: {name: $1}
spec: {capacity: {storage: 5Gi}, accessModes: [ReadWriteOnce], storageClassName: "$2", hostPath: {path: "$dir/volumes/$1"}}
END
}

# The same edits suit the manifest and the chart's template.
adapt() {
    local variable
    sed -i 's/imagePullPolicy: Always/imagePullPolicy: IfNotPresent/' "$1"
    for variable in "${VARIABLES[@]}"; do
        sed -Ei "s/^( *)- name: NACOS_SERVER_PORT/\1- {name: ${variable%%=*}, value: \"${variable#*=}\"}\n&/" "$1"
    done
}

start_quick_start() {
    sed "s|nacos/nacos-server:latest|localhost/nacos-server:$(version "$nacos1")|; /^ *affinity:/,/topologyKey:/d" \
        "$manifests/deploy/nacos/nacos-quick-start.yaml" >"$dir/nacos.yaml"
    adapt "$dir/nacos.yaml"
    run kubectl apply -f "$dir/nacos.yaml"
}

# Without server-side apply, as Helm 3 installed it.
start_chart() {
    local n
    for n in 0 1 2; do add_volume "data-$n" manual; done
    cp -r "$manifests/helm" "$dir/chart"
    adapt "$dir/chart/templates/statefulset.yaml"
    run helm install nacos "$dir/chart" --server-side=false -f - "$@" >/dev/null <<END
global: {mode: cluster}
persistence: {enabled: true}
nacos:
  replicaCount: 3
  image: {repository: localhost/nacos-server, tag: "$(version "$nacos1")"}
  plugin: {image: {repository: $PEER_FINDER, tag: "1"}}
  storage: {type: mysql, db: {host: mysql, name: nacos_devtest, username: nacos, password: nacos}}
END
}

start_standalone() {
    start_chart --set global.mode=standalone,nacos.replicaCount=1,nacos.storage.type=embedded
    # the chart's probe keeps the Service from its server for three minutes
    run kubectl patch service nacos-cs -p '{"spec":{"publishNotReadyAddresses":true}}'
    run "$here/nacos-users.sh" nacos-cs.default.svc.cluster.local:8848
}

start_deployment() {
    local variables=("${VARIABLES[@]}" MODE=standalone SPRING_DATASOURCE_PLATFORM=mysql
        MYSQL_SERVICE_{HOST=mysql,DB_NAME=nacos_devtest,USER=nacos,PASSWORD=nacos})
    add_volume server ""
    run kubectl create configmap nacos "${variables[@]/#/--from-literal=}"
    cat >"$dir/nacos.yaml" <<END
apiVersion: apps/v1
kind: Deployment
metadata: {name: nacos}
spec:
  selector: {matchLabels: {app: nacos}}
  template:
    metadata: {labels: {app: nacos}}
    spec:
      containers:
        - name: nacos
          image: localhost/nacos-server:$(version "$nacos1")
          envFrom: [{configMapRef: {name: nacos}}]
          resources: {limits: {memory: 2Gi}}
END
    run kubectl apply -f "$dir/nacos.yaml"
    run kubectl expose deployment nacos --port=8848
    wait_for Nacos run curl -fsm 5 http://nacos.default.svc.cluster.local:8848/nacos/v1/console/health/readiness
}

mkdir -p "$dir"
[[ $(version "$nacos1") = 1.* ]] || VARIABLES+=("${KEYS[@]}")
VARIABLES[4]+=${CATAMARAN_IT_JAVA_OPTIONS:+ $CATAMARAN_IT_JAVA_OPTIONS}
# the applications have long metadata and a Chinese data id
[[ $(version "$nacos1") != 2.[3-9]* ]] || VARIABLES[4]+=" -Dnacos.core.param.check.enabled=false"
build_images
"$here/node.sh" up "$dir/node" kubernetes
for archive in "${archives[@]}"; do "$here/node.sh" load "$dir/node" "$archive"; done
rm "$dir/images.tar"
[ "$example" = standalone ] || start_database
add_volume driver ""
"start_${example//-/_}"
[[ $example != @(standalone|deployment) ]] || exit 0
for n in 0 1 2; do
    wait_for "nacos-$n" run kubectl exec "nacos-$n" -- curl -fsm 5 http://127.0.0.1:8848/nacos/v1/console/health/readiness
    # a new cluster of 1.4 changes its raft, while a late server misses writes
    [[ $(version "$nacos1") != 1.* ]] || wait_for "nacos-$n to leave the old raft" run kubectl exec "nacos-$n" -- grep -q 'close old raft' logs/naming-raft.log
done
