# shellcheck shell=sh
# Runs catamaran schema with the saved settings on standard input. A dump goes to standard output.
set -eu
export CATAMARAN_SETTINGS=/tmp/settings.json
cat >$CATAMARAN_SETTINGS
[ "$1" = dump ] || exec catamaran schema "$@" --home /home/nacos
catamaran schema dump --home /home/nacos --out /tmp/dump.sql >&2
cat /tmp/dump.sql
