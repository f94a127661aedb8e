#!/bin/bash
# Gives the node's Kubernetes what production clusters have. It runs on the node:
#
#   hostile.sh start DIR    starts a registry and a load balancer's controller, and does "publish"
#   hostile.sh publish DIR  moves the images below localhost/ to that registry. An admission policy
#                           gives new pods their new names with a digest, and a sidecar that comes first
#   hostile.sh fill DIR     leaves the node just enough CPU for the driver, a trial and the companion
#
# The registry is off for as long as the driver controls the servers' pods. The controller opens a
# pod's readiness gate once the pod is an endpoint of the Service nacos-cs.
set -euo pipefail

REGISTRY=127.0.0.1:5000
GATE=example.com/balancer
SIDECAR=localhost/pause:1
SPARE_MILLICORES=330
dir=$2

images() { ctr -n k8s.io images "$@"; }

control() {
    local registry='' objects kind name uid gate
    local fields='{.kind} {.metadata.name} {.metadata.uid} {.spec.readinessGates[*].conditionType}'
    fields+="{.status.conditions[?(@.type==\"$GATE\")].status} {.endpoints[*].targetRef.uid}"
    while true; do
        objects=$(kubectl get pods,endpointslices,pdb -o "jsonpath={range .items[*]}$fields{'\n'}{end}") || continue
        if [[ $objects = *'PodDisruptionBudget nacos-upgrade '* ]]; then
            [ -z "$registry" ] || { kill "$registry" && echo "$(date +%T) the registry is off"; }
            registry=''
        elif [ -z "$registry" ]; then
            docker-registry serve "$dir/registry.yaml" >>"$dir/log/registry.log" 2>&1 &
            registry=$!
            echo "$(date +%T) the registry is on"
        fi
        while read -r kind name uid gate; do
            if [ "$kind $gate" = "Pod $GATE" ] && grep -q "^EndpointSlice nacos-cs-.* $uid" <<<"$objects"; then
                kubectl patch pod "$name" --subresource=status \
                    -p "{\"status\": {\"conditions\": [{\"type\": \"$GATE\", \"status\": \"True\"}]}}" || true
            fi
        done <<<"$objects"
        sleep 3
    done
}

# rewrite FIELD: prints the mutation that pins the images of a list of containers.
rewrite() {
    cat <<END
    - patchType: JSONPatch
      jsonPatch:
        expression: >
          !has(object.spec.$1) ? [] : object.spec.$1.transformList(i, c, c.image in variables.pinned,
          JSONPatch{op: "replace", path: "/spec/$1/" + string(i) + "/image", value: variables.pinned[c.image]})
END
}

publish() {
    local image moved digest pinned='' last=localhost/catamaran:test
    for image in $(images ls -q | grep '^localhost/' | grep -vxF $SIDECAR); do
        moved=$REGISTRY/${image#localhost/}
        images tag --force "$image" "$moved"
        images push --plain-http "$moved" >/dev/null
        images rm "$image"
        last=$image
    done
    while read -r moved _ digest _; do
        pinned+="\"localhost/${moved#*/}\": \"$moved@$digest\", "
    done < <(images ls | grep "^$REGISTRY/[^@ ]* ")
    kubectl apply -f - <<END
apiVersion: admissionregistration.k8s.io/v1beta1
kind: MutatingAdmissionPolicy
metadata: {name: hostile}
spec:
  failurePolicy: Fail
  reinvocationPolicy: Never
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}
      - {apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [pods/ephemeralcontainers]}
  variables: [{name: pinned, expression: '{${pinned%, }}'}]
  mutations:
$(rewrite containers && rewrite initContainers && rewrite ephemeralContainers)
    - patchType: JSONPatch
      jsonPatch:
        expression: >
          request.operation != "CREATE" ? [] : [JSONPatch{op: "add", path: "/spec/containers/0",
          value: {"name": "proxy", "image": "$SIDECAR"}}]
---
apiVersion: admissionregistration.k8s.io/v1beta1
kind: MutatingAdmissionPolicyBinding
metadata: {name: hostile}
spec: {policyName: hostile}
END
    for _ in {1..60}; do
        image=$(kubectl run try --image="$last" --dry-run=server -o 'jsonpath={..image}') &&
            [[ $image = "$SIDECAR $REGISTRY/"* && $pinned = *"${image#* }"* ]] && return
        sleep 1
    done
    echo "the admission policy has no effect" >&2
    exit 1
}

start() {
    cat >"$dir/registry.yaml" <<END
version: 0.1
storage: {filesystem: {rootdirectory: /var/lib/registry}}
http: {addr: "$REGISTRY"}
END
    setsid "$0" control "$dir" </dev/null >"$dir/log/hostile.log" 2>&1 &
    curl -fsS --retry 30 --retry-delay 1 --retry-connrefused "http://$REGISTRY/v2/" >/dev/null
    publish
}

fill() {
    local used free
    used=$(kubectl describe node | awk '$1 == "cpu" && $2 ~ /^[0-9]+m?$/ { print ($2 ~ /m/ ? $2 + 0 : $2 * 1000) }')
    free=$(($(kubectl get node/node -o 'jsonpath={.status.capacity.cpu}') * 1000 - used - SPARE_MILLICORES))
    kubectl apply -f - <<END
---
{apiVersion: v1, kind: Pod, metadata: {name: neighbour},
 spec: {containers: [{name: neighbour, image: "$SIDECAR", resources: {requests: {cpu: ${free}m}}}]}}
END
}

case $1 in
start | control | publish | fill) "$1" ;;
*) sed -n '2,/^set /s/^# \?//p' "$0" >&2 && exit 2 ;;
esac
