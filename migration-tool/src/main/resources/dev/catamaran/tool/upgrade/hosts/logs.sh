# Reads the servers' logs.
# shellcheck shell=bash disable=SC2154,SC2016

# Prints the errors and the last lines of the log on standard input. A wrong argument is named just
# before the usage text. Earlier releases refuse some requests as a matter of course. Secrets may stand in
# a request's headers, and in the command line that Nacos's script echoes.
excerpt() {
    local text
    text=$(grep -avE '^\s*$|^\s+(at |\.\.\. )|RequestHandler Not Found|-Dnacos\.home=') || true
    {
        printf '%s\n' "$text" | grep -aB1 '^Usage: ' | tail -n 2 || true
        printf '%s\n' "$text" | grep -aE '^(Caused by|Error|Exception|Unrecognized|catamaran: )|ERROR|No such file|Permission denied' |
            awk '!seen[$0]++' | tail -n 8 || true
        printf '%s\n' "$text" | tail -n 8
    } | awk '!seen[$0]++' | cut -c1-500 |
        sed -E 's/(headers=\{)[^}]*/\1***/g; s/((password|secret|token|identity)[[:alnum:]._-]*=)[^ &]+/\1***/Ig'
}

server_log() {
    local nacos own=$1$suffix
    nacos=$(home_of "$1")
    if [ "$1" = restarted ]; then choose_restarted && nacos=$home own=$unit; fi
    if is_in_place && [ "$1" != catamaran-companion ]; then nacos=$home own=$unit; fi
    {
        [ "$unit" = none ] || as_root journalctl --no-pager -o cat -n 100 -u "$own"
        as_user tail -n 400 "$dir/logs/$1.out"
        [[ $1 = catamaran* ]] || as_user tail -qn 400 "$nacos"/logs/{nacos.log,start.out,startup.log}
    } 2>/dev/null | excerpt || true
}

# read_log SCRIPT: runs a script that reduces a log of the running server.
read_log() {
    as_user nice sh -c "$1" sh "/proc/$(pids_of nacos1 | sed -n 1p)"
}

# Nacos 3.x lives on when its console fails. Its banner marks where the output of this process begins.
has_failed_start() {
    as_user sh -c '[ -f "$0" ] && tail -n 3000 "$0"' "/proc/$1/fd/1" |
        awk -v pid="$1" '/ Pid: / { own = $NF == pid } own && /Nacos failed to start/ { failed = 1 } END { exit !failed }'
}

# log_if_ended SERVER [MESSAGE]: prints "ended" and the end of the log if the process that was started has
# ended. With a message for that case, a failed start counts too.
log_if_ended() {
    local pid
    pid=$(as_user cat "$dir/$1.pid")
    [ -n "$pid" ] || return 0
    if ! is_running "$pid"; then
        echo ended
        server_log "$1"
    elif [ -n "${2:-}" ] && has_failed_start "$pid"; then
        echo ended
        as_user tail -n 3000 "/proc/$pid/fd/1" | sed -n '1,/Nacos failed to start/p' | excerpt
        echo "$2"
    fi
}
