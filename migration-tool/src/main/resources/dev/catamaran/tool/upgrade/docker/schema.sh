# shellcheck shell=sh
# Runs catamaran schema with the saved settings on standard input. A dump goes to standard output.
set -eu
export CATAMARAN_SETTINGS=/tmp/settings.json
# for the verb columns, the settings are one line, which a jar follows
if [ "$1" = columns ]; then IFS= read -r line && printf %s "$line"; else cat; fi >$CATAMARAN_SETTINGS
[ "$1" = dump ] || exec catamaran schema "$@" --home /home/nacos
catamaran schema dump --home /home/nacos --out /tmp/dump.sql >&2
cat /tmp/dump.sql
