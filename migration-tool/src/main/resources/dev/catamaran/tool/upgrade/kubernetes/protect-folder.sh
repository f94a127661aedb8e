# shellcheck shell=sh disable=SC2016
# Makes "rm -rf $1" do nothing in this container, by a wrapper in the folder $2 of its PATH. The
# preStop hook of a running pod cannot be changed, and the wrapper ends with the container.
set -e
mkdir -p "$2"
printf '#!/bin/sh\n[ "$*" = "-rf %s" ] || exec /bin/rm "$@"\n' "$1" >"$2/rm"
chmod +x "$2/rm"
[ "$(command -v rm)" = "$2/rm" ] || {
    echo "the preStop hook would delete $1. Remove the hook from the StatefulSet first" >&2
    exit 1
}
