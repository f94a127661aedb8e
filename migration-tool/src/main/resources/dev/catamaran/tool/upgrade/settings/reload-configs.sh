# Keeps the default namespace's configs current at a server of Nacos 2.x while Nacos 3.x is in the
# cluster. Nacos 3.x announces their changes under the ID "public", so the server refreshes only the
# copy under that ID. The server logs each announcement, and a background process answers it with a
# reload. That process needs no driver, and ends with the server.
# shellcheck shell=bash disable=SC2016

# switch_reloader PID on|off HOST:PORT CONTEXT-PATH: runs in the home, as the servers' user.
switch_reloader() {
    local reloader=catamaran-reload-configs-$1 earlier process
    earlier=$(processes_named "$reloader")
    if [ "$2" = on ]; then
        [ -d "/proc/$1" ] || { echo result=NOT_RUNNING; return; }
        [ -r logs/config-dump.log ] || { echo result=NO_DUMP_LOG; return; }
        request_reload "$1" "$3" "$4" 2>/dev/null || { echo result=RELOAD_REFUSED; return; }
        setsid bash -c "$(declare -f setting_of request_reload reload_after_announcements)"'
            reload_after_announcements "$@"' "$reloader" "$1" "$3" "$4" </dev/null >/dev/null 2>&1 &
    fi
    for process in $earlier; do kill "$process" 2>/dev/null || true; done
    echo result=RELOADED
}

# reload_after_announcements PID HOST:PORT CONTEXT-PATH
reload_after_announcements() {
    local log=logs/config-dump.log seen=0 size due=yes
    while [ -d "/proc/$1" ]; do
        size=$(stat -Lc %s $log) || size=0
        # a rotation may have taken an announcement away
        ((size >= seen)) || seen=0 due=yes
        if [ $due = no ] && ((size > seen)) &&
            tail -c "+$((seen + 1))" $log | grep -qaE 'add (formal )?task\. groupKey=[^,]*\+public(,|$)'; then
            due=yes
        fi
        seen=$size
        if [ $due = yes ] && request_reload "$@"; then due=no; fi
        sleep 1
    done
}

# request_reload PID HOST:PORT CONTEXT-PATH: from Nacos 2.3 on, this route needs credentials. So the
# request has those of a peer, which never leave this shell and the server's own machine.
request_reload() {
    local host=${2%:*} key identity='' status
    key=$(setting_of "$1" nacos.core.auth.server.identity.key)
    [ -z "$key" ] || identity="$key: $(setting_of "$1" nacos.core.auth.server.identity.value)"$'\r\n'
    {
        printf 'POST %s/v1/cs/ops/localCache HTTP/1.0\r\nUser-Agent: Nacos-Server:reloader\r\n%sContent-Length: 0\r\n\r\n' "$3" "$identity" >&3
        read -rt 10 _ status _ <&3
    } 3<>"/dev/tcp/${host//[][]/}/${2##*:}" && [ "$status" = 200 ]
}

# setting_of PID KEY: a later source overrides an earlier one. A value may refer to another
# setting or to a variable, as ${NAME:DEFAULT}.
setting_of() {
    local value reference='^\$\{([A-Za-z0-9_.-]+):?(.*)\}$'
    value=$({
        sed -nE "s/^[[:space:]]*$2[[:space:]]*[=:][[:space:]]*//p" conf/application.properties | tr -d '\r' | grep '' || true
        tr '\0' '\n' <"/proc/$1/environ" | sed -n "s/^$2=//p"
        tr '\0' '\n' <"/proc/$1/cmdline" | sed -nE "s/^(-D|--)$2=//p"
        tr '\0' '\n' <"/proc/$1/environ" | sed -nE "s/^SPRING_APPLICATION_JSON=.*\"$2\" *: *\"([^\"]*)\".*/\1/p"
    } 2>/dev/null | tail -n 1) || true
    while [[ $value =~ $reference ]]; do
        value=$(setting_of "$1" "${BASH_REMATCH[1]}" | grep .) || value=${BASH_REMATCH[2]}
    done
    printf %s "$value"
}
