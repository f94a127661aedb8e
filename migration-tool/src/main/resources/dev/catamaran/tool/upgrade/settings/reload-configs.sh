# Keeps the default namespace's configs current at a server of Nacos 2.2 while Nacos 3.x is in the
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
        request_reload "$3" "$4" 2>/dev/null || { echo result=RELOAD_REFUSED; return; }
        setsid bash -c "$(declare -f request_reload reload_after_announcements)"'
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
            tail -c "+$((seen + 1))" $log | grep -qa 'add task\. groupKey=[^,]*+public,'; then
            due=yes
        fi
        seen=$size
        if [ $due = yes ] && request_reload "$2" "$3"; then due=no; fi
        sleep 1
    done
}

# request_reload HOST:PORT CONTEXT-PATH: Nacos 2.2 asks for no credentials at this route.
request_reload() {
    local host=${1%:*} status
    {
        printf 'POST %s/v1/cs/ops/localCache HTTP/1.0\r\nContent-Length: 0\r\n\r\n' "$2" >&3
        read -rt 10 _ status _ <&3
    } 3<>"/dev/tcp/${host//[][]/}/${1##*:}" && [ "$status" = 200 ]
}
