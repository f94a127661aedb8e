#!/bin/sh
# Lays the changes of each upgrade over the manifests on standard input. It is a post-renderer for
# Helm, and also takes the output of helm template. Needs kubectl 1.21 or later.
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp -R "$(dirname "$0")"/../from-* "$work"
cd "$work"
cat >rendered.yaml
{
    echo 'resources: [rendered.yaml]'
    echo 'components:'
    printf -- '- %s\n' from-* | sort -V
} >kustomization.yaml

# Until the handover has ended, the driver holds the pods by a partition or a pause. A chart that
# declares that field would end the hold, so it gets the driver's value for that time.
kind=KIND name=NAME namespace=NAMESPACE
live() { kubectl ${HELM_KUBECONTEXT:+--context="$HELM_KUBECONTEXT"} -n "$namespace" get "$kind" "$name" --ignore-not-found -o "jsonpath={$1}"; }
if grep -qE '^ +(partition|paused):' rendered.yaml; then
    handover=$(live .metadata.annotations.catamaran/handover)
    if [ -n "$handover" ]; then
        if [ "$kind" = Deployment ]; then hold='{paused: true}'; else hold="{updateStrategy: $(live .spec.updateStrategy)}"; fi
        printf 'patches:\n- target: {kind: %s, name: %s}\n  patch: |\n    {apiVersion: apps/v1, kind: %s, metadata: {name: %s}, spec: %s}\n' \
            "$kind" "$name" "$kind" "$name" "$hold" >>kustomization.yaml
    fi
fi
kubectl kustomize .
