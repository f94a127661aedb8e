# shellcheck shell=sh
# Copies standard input to $1, which is CONTAINER:FILE.
set -eu
file=$(mktemp)
trap 'rm -f "$file"' EXIT
cat >"$file"
docker cp "$file" "$1"
