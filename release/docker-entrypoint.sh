#!/bin/sh
# Starts a member from the variables of a Nacos container. With arguments, runs that verb instead.
set -eu
# dash does not pass on variables with a dot in their name, which Nacos's settings may have
dotted=$(tr '\n\0' ' \n' 2>/dev/null <"/proc/$$/environ" | grep -a '^[^=]*\.[^=]*=') || true
[ -z "$dotted" ] || export CATAMARAN_DOTTED_VARIABLES="$dotted"
# these may hold flags of the Java 8 of Nacos, with which this Java does not start
if [ -n "${JAVA_TOOL_OPTIONS:-}${_JAVA_OPTIONS:-}" ] && ! java -XX:+UseSerialGC -version >/dev/null 2>&1; then
    unset JAVA_TOOL_OPTIONS _JAVA_OPTIONS
fi
[ $# -eq 0 ] || exec catamaran "$@"
set -f
home=/home/nacos

# JAVA_OPT was written for the Java 8 of Nacos, so only its properties are safe to take
options="-Xmx${JVM_XMX:-1g}"
for word in ${JAVA_OPT:-} ${JAVA_OPT_EXT:-}; do
    case $word in -D*) options="$options $word" ;; esac
done
export CATAMARAN_JAVA_OPTS="$options ${CATAMARAN_JAVA_OPTS:-}"

if [ -z "${NACOS_SERVER_IP:-}" ] && [ "${PREFER_HOST_MODE:-ip}" != hostname ] \
    && ! grep -qsE '^[[:space:]]*nacos\.inetutils\.(ip-address[[:space:]]*=[[:space:]]*[^[:space:]]|prefer-hostname-over-ip[[:space:]]*=[[:space:]]*true)' \
        "$home/conf/application.properties" "$home/init.d/custom.properties"; then
    addresses=$(hostname -i)
    export NACOS_SERVER_IP="${addresses%% *}"
fi

if [ "${MODE:-cluster}" != standalone ]; then
    if [ -f "$home/plugins/peer-finder/plugin.sh" ]; then
        # the plugin keeps cluster.conf current in the background
        bash "$home/plugins/peer-finder/plugin.sh"
        until [ -s "$CLUSTER_CONF" ]; do
            echo "catamaran: waiting for peer-finder to write $CLUSTER_CONF" >&2
            sleep 2
        done
    elif [ -n "${NACOS_SERVERS:-}" ] && { [ -w "$CLUSTER_CONF" ] || { [ ! -e "$CLUSTER_CONF" ] && [ -w "$home/conf" ]; }; }; then
        # shellcheck disable=SC2086
        printf '%s\n' $NACOS_SERVERS >"$CLUSTER_CONF"
    fi
fi

exec catamaran serve --home "$home"
