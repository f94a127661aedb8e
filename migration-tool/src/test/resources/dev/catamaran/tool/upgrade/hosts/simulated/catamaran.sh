#!/bin/sh
# Stands in for the launcher.
main=dev.catamaran.tool.command.CatamaranTool
[ "$1" != serve ] || { main=dev.catamaran.server.boot.CatamaranServer && shift; }
# shellcheck disable=SC2086
exec "$JAVA_HOME/bin/java" $CATAMARAN_JAVA_OPTS $main "$@"
