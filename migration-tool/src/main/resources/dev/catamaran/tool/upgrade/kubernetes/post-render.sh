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
kubectl kustomize .
