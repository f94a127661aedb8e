# shellcheck shell=sh
# Replaces the container $1, unless it has the definition $2 already. The other arguments are those
# of docker create. The variables come on standard input, since they hold secrets.
set -eu
name=$1 definition=$2
shift 2
variables=$(cat)
# the last line shows that a dropped connection has cut nothing off
[ "${variables##*#}" = end ]
if found=$(docker container inspect --format '{{index .Config.Labels "catamaran.definition"}}' "$name" 2>/dev/null); then
    [ "$found" != "$definition" ] || exit 0
    # docker refuses this for a container that runs, and keeps its volumes
    docker rm "$name"
fi
printf '%s\n' "$variables" |
    docker create --name="$name" --label="catamaran.definition=$definition" --env-file=/dev/stdin "$@"
