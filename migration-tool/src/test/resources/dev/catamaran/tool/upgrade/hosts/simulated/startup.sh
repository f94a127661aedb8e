#!/bin/bash
# Stands in for the start script of Nacos @RELEASE@. See login.sh for descriptor 19.
standalone=false
[[ $* != *"-m standalone"* ]] || standalone=true
[[ $* != *"-p embedded"* ]] || JAVA_OPT="$JAVA_OPT -DembeddedStorage=true"
BASE_DIR=$(cd "${0%/*}/.." && pwd)
[ -d "$BASE_DIR/logs" ] || mkdir "$BASE_DIR/logs"
export BASE_DIR
# shellcheck disable=SC2086
_=$("$JAVA_HOME/bin/java" $JAVA_OPT -Xmx512m -Dnacos.standalone=$standalone "-Dnacos.home=$BASE_DIR" \
    -jar "$BASE_DIR/target/nacos-server.jar" "--spring.config.additional-location=file:$BASE_DIR/conf/" \
    script-of-@RELEASE@ nacos.nacos 19>&1 >>"$BASE_DIR/logs/start.out" 2>&1 &)
