#!/bin/bash
# Runs Nacos on Kubernetes, as a workload named nacos. The examples are:
#   quick-start  the manifest of nacos-k8s, without its anti-affinity
#   chart        its Helm chart, copied to DIR/chart
#   standalone   that chart with one server on Derby
#   deployment   one server on MySQL without a claim, with its variables from a ConfigMap
#   actuator     a StatefulSet with claims, and probes of /nacos/actuator/health
#   operator     a StatefulSet as Nacos's operator leaves it once it is stopped
# With the option "hostile", the chart or StatefulSet runs on the cluster of hostile.sh.
. "$(dirname "$0")/common.sh"

PEER_FINDER=localhost/nacos-peer-finder-plugin

build() { DOCKER_BUILDKIT=0 "$here/node.sh" run "$dir/builder" "$@"; }

# Dockerfiles need a Docker engine.
with_builder() {
    is_given || NODE_ENGINE='' "$here/node.sh" up "$dir/builder" docker
    "$@"
    "$here/node.sh" down "$dir/builder"
    rm -rf "$dir/builder"
}

load_peer_finder() {
    build docker load -i "$("$here/images.sh" java "$CACHE" "$JAVA17")"
    cp -r "$NACOS_K8S/plugin" "$dir/plugin"
    sed -i 's|^FROM .*|FROM localhost/java:17|' "$dir/plugin/Dockerfile"
    build docker build -q --network none -t "$PEER_FINDER:1.1" "$dir/plugin"
    load_built "$PEER_FINDER:1.1"
}

start_database() {
    if [[ $MYSQL_IMAGE != localhost/* ]]; then
        fetch_image "$MYSQL_IMAGE"
        run kubectl run mysql --image="$MYSQL_IMAGE" --env=MYSQL_ALLOW_EMPTY_PASSWORD=yes --port=3306 --expose
        fill_database run kubectl exec -i mysql --
        return
    fi
    start_database_on_node
    run kubectl apply -f - <<END
---
{apiVersion: v1, kind: Service, metadata: {name: mysql}, spec: {ports: [{port: 3306}]}}
---
{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, addressType: IPv4,
 metadata: {name: mysql, labels: {kubernetes.io/service-name: mysql}},
 ports: [{name: "", port: 3306}], endpoints: [{addresses: [$NODE_IP]}]}
END
}

# add_volume NAME: a given Kubernetes has a default storage class instead.
add_volume() {
    ! is_given || return 0
    mkdir -p "$dir/volumes/$1"
    run kubectl apply -f - <<END
apiVersion: v1
kind: PersistentVolume
metadata: {name: $1}
spec: {capacity: {storage: 5Gi}, accessModes: [ReadWriteOnce], hostPath: {path: "$dir/volumes/$1"}}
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

hostile() { ! has hostile || run "$here/hostile.sh" "$1" "$dir/node"; }

# Makes the pods of a manifest or a chart's template pull at every start, sleep before they stop, and
# wait for the load balancer.
harden() {
    has hostile || { cat && return; }
    sed -E '/^ {10}imagePullPolicy:/d
        s/^ {10}image: .*/&\n          imagePullPolicy: Always/
        s/^ {10}ports:/          lifecycle: {preStop: {exec: {command: [sleep, "15"]}}}\n&/
        s/^ {6}containers:/      readinessGates: [{conditionType: example.com\/balancer}]\n&/'
}

start_quick_start() {
    sed "s|nacos/nacos-server:latest|$old|; s/\.default\.svc/.$namespace.svc/g; /^ *affinity:/,/topologyKey:/d" \
        "$NACOS_K8S/deploy/nacos/nacos-quick-start.yaml" >"$dir/nacos.yaml"
    VARIABLES+=(SPRING_DATASOURCE_PLATFORM=mysql)
    adapt "$dir/nacos.yaml"
    run kubectl apply -f "$dir/nacos.yaml"
}

# As Helm 3 installed it, without server-side apply. With the option "handover" as Helm 4 does, and
# with "argo" as Argo CD does.
start_chart() {
    local n auth='' plugin=nacos/nacos-peer-finder-plugin
    for n in 0 1 2; do add_volume "data-$n"; done
    is_given || { plugin=$PEER_FINDER && with_builder load_peer_finder; }
    hostile publish
    if [[ $from = 3.[2-9].* ]]; then
        cp -r "$NACOS_K8S/helm-3" "$dir/chart"
        # this chart generates its secrets
        mapfile -t VARIABLES < <(printf '%s\n' "${VARIABLES[@]}" | grep -v ^NACOS_AUTH_)
        auth='auth: {enabled: true}'
    else
        cp -r "$NACOS_K8S/helm" "$dir/chart"
    fi
    adapt "$dir/chart/templates/statefulset.yaml"
    harden <"$dir/chart/templates/statefulset.yaml" >"$dir/nacos.yaml"
    mv "$dir/nacos.yaml" "$dir/chart/templates/statefulset.yaml"
    cat >"$dir/values.yaml" <<END
namespace: $namespace
global: {mode: cluster}
persistence: {enabled: true, data: {storageClassName: null}}
nacos:
  replicaCount: 3
  image: {repository: "${old%:*}", tag: "${old##*:}"}
  plugin: {image: {repository: $plugin, tag: "1.1"}}
  storage: {type: mysql, db: {host: mysql, name: nacos_devtest, username: chart, password: password-of-the-chart}}
  $auth
END
    ! has storage=derby || set -- --set nacos.storage.type=embedded "$@"
    ! has no-claims || set -- --set persistence.enabled=false "$@"
    if has ordered; then
        set -- --set nacos.podManagementPolicy=OrderedReady "$@"
        # as patient as before, but each pod does not keep the next waiting for three minutes
        sed -i 's/initialDelaySeconds: 180/failureThreshold: 39/' "$dir/chart/templates/statefulset.yaml"
    fi
    if has argo; then
        run helm template nacos "$dir/chart" -f "$dir/values.yaml" |
            run kubectl apply --server-side --field-manager=argocd-controller -f -
    else
        has handover || set -- --server-side=false "$@"
        run helm install nacos "$dir/chart" -f "$dir/values.yaml" "$@" >/dev/null
    fi
}

start_standalone() {
    start_chart --set global.mode=standalone,nacos.replicaCount=1,nacos.storage.type=embedded
    # the chart's probe keeps the Service from its server for three minutes
    run kubectl patch service nacos-cs -p '{"spec":{"publishNotReadyAddresses":true}}'
    run "$here/nacos-users.sh" nacos-cs.$namespace.svc.cluster.local:8848
}

start_deployment() {
    local variables=("${VARIABLES[@]}" MODE=standalone SPRING_DATASOURCE_PLATFORM=mysql
        MYSQL_SERVICE_{HOST=mysql,DB_NAME=nacos_devtest,USER=nacos,PASSWORD=nacos})
    add_volume server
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
          image: $old
          envFrom: [{configMapRef: {name: nacos}}]
          resources: {limits: {memory: 2Gi}}
END
    run kubectl apply -f "$dir/nacos.yaml"
    run kubectl expose deployment nacos --port=8848
    wait_for Nacos run curl -fsm 5 http://nacos.$namespace.svc.cluster.local:8848/nacos/v1/console/health/readiness
}

# Prints the Services and a StatefulSet, up to the end of its container.
statefulset() {
    local n ports='[{name: http, port: 8848}, {name: client-rpc, port: 9848}]'
    for n in 0 1 2; do add_volume "data-$n" >&2; done
    cat <<END
apiVersion: v1
kind: Service
metadata: {name: nacos-headless}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: nacos}, ports: $ports}
---
apiVersion: v1
kind: Service
metadata: {name: nacos-cs}
spec: {selector: {app: nacos}, ports: $ports}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: nacos}
spec:
  serviceName: nacos-headless
  replicas: $(has single && echo 1 || echo 3)
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: nacos}}
  volumeClaimTemplates:
    - {metadata: {name: db}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}}
  template:
    metadata: {labels: {app: nacos}}
    spec:
      containers:
        - name: nacos
          image: $old
          ports: [{name: client, containerPort: 8848}, {name: rpc, containerPort: 9848}]
          resources: {requests: {cpu: 400m}}
          volumeMounts: [{name: db, mountPath: /home/nacos/data}]
          env:
END
    {
        printf '%s\n' "${VARIABLES[@]}" PREFER_HOST_MODE=hostname
        database_variables mysql
        if has single; then echo MODE=standalone; else echo "NACOS_SERVERS=${pods[*]/%/:8848}"; fi
    } | sed -E 's/([^=]*)=(.*)/            - {name: \1, value: "\2"}/'
}

actuator_manifest() {
    local probe='httpGet: {path: /nacos/actuator/health, port: 8848}, timeoutSeconds: 10'
    # Nacos 3.x does not expose that route by default
    [[ $from != 3.* ]] || VARIABLES+=(MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE=health)
    statefulset
    cat <<END
          readinessProbe: {$probe, periodSeconds: 3}
          livenessProbe: {$probe, initialDelaySeconds: 180, failureThreshold: 6}
END
}

start_actuator() { actuator_manifest | harden | run kubectl apply -f -; }

# The start wrapper is read from the operator's source.
start_operator() {
    local wrapper
    wrapper=$(grep -rhzoP 'initScrit = `\K[^`]+' "$NACOS_K8S/operator/pkg" | tr -d '\0\r')
    VARIABLES+=(NACOS_REPLICAS=3)
    {
        actuator_manifest | sed 's/{app: nacos}/{app: nacos, middleware: nacos, component: nacos}/
            s/^spec: {selector/spec: {publishNotReadyAddresses: true, selector/'
        cat <<END
          lifecycle: {preStop: {exec: {command: [/bin/sh, -c, rm -rf /home/nacos/data/protocol/raft]}}}
          command:
            - sh
            - -c
            - |-
$(sed 's/^/              /' <<<"${wrapper/\%s/${pods[*]} }") && exec bin/docker-startup.sh
END
    } | run kubectl apply -f -
}

remove_example() { run kubectl delete namespace catamaran-it; }

up() {
    local n container=''
    ! has hostile || container=nacos
    "$here/node.sh" up "$dir/node" kubernetes
    namespace=default
    if is_given; then
        namespace=catamaran-it
        run kubectl create namespace $namespace
        touch "$dir/node/owned"
        run kubectl config set-context --current --namespace=$namespace
    fi
    old=$(image "$from") pods=(nacos-{0,1,2}".nacos-headless.$namespace.svc.cluster.local")
    mapfile -t VARIABLES < <(server_variables "$SETTINGS")
    with_builder load_catamaran_image
    load_nacos_images
    [ "$example" = standalone ] || has storage=derby || start_database
    add_volume driver
    # the volume of a deleted claim is not bound again
    add_volume spare
    hostile start
    "start_${example//-/_}"
    has single || for n in 0 1 2; do await_server "nacos-$n" run kubectl exec "nacos-$n" ${container:+-c "$container"} --; done
    ! has storage=derby || run "$here/nacos-users.sh" "nacos-0.nacos-hs.$namespace.svc.cluster.local:8848"
    hostile fill
}

main
[ "$verb" != catamaran ] || hostile publish
