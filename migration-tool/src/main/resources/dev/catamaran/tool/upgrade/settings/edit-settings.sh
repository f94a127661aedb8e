# Changes application.properties of a running Nacos for good. The functions run in the home, as the
# server's user, and may have only the programs of BusyBox.
# shellcheck shell=bash disable=SC2016

# probe_edit PID KEY...: tells whether the server would follow these keys of its file.
probe_edit() {
    local file=conf/application.properties key
    [ "$1" != 0 ] || { echo result=NOT_RUNNING; return; }
    command -v flock >/dev/null || { echo result=UNSUPPORTED; return; }
    [[ ! -L $file && -w conf && -w $file && (-O $file || $EUID = 0) ]] || { echo result=NOT_WRITABLE; return; }
    for key in "${@:2}"; do
        if tr '\0' '\n' <"/proc/$1/cmdline" | grep -qE "^(-D|--)$key=" ||
            tr '\0' '\n' <"/proc/$1/environ" | grep -qiE "(^|-D|\")${key}[=\"]"; then
            echo result=OVERRIDDEN
            return
        fi
    done
    echo result=POSSIBLE
}

# edit_settings PID: takes the new entries from standard input, since they hold secrets. A key
# without a value is removed.
edit_settings() {
    local file=conf/application.properties next=conf/catamaran-next entries keys LC_ALL=C
    entries=$(cat)
    [ "${entries##*#}" = end ] || { echo "the new settings were cut off" >&2; exit 1; }
    [ "$1" != 0 ] || { echo result=NOT_RUNNING; return; }
    entries=${entries%#end}
    keys=$(sed '/^$/d; s/=.*//; s/\./\\./g' <<<"$entries" | tr '\n' '|')
    exec 8<$file
    timeout 10 flock 8 || { echo "$PWD/$file cannot be locked" >&2; exit 1; }
    remove_temporary_line
    cp -p $file $next
    chmod o-rwx $next
    {
        # a continued line stays, since the last entry of a key wins anyway
        sed -E "/^[[:space:]]*(${keys%|})[[:space:]]*[=:]/ { /\\\\[[:space:]]*\$/! d; }" $file
        # an empty line ends an unfinished last one
        [ -z "$(tail -c 1 $file)" ] && ! tail -n 1 $file | grep -q '\\[[:space:]]*$' || printf '\n\n'
        grep '=' <<<"$entries" || true
    } >$next
    dd if=/dev/null of=$next conv=notrunc,fsync status=none
    # The check takes a later time for a sign that the server has other secrets than its file.
    touch -r $file $next
    mv $next $file
    echo result=RELOADED
}

# read_settings PID KEY...
read_settings() {
    local key
    [ "$1" != 0 ] || { echo result=NOT_RUNNING; return; }
    for key in "${@:2}"; do printf '%s=%s\n' "$key" "$(setting_of "$1" "$key")"; done
    echo result=POSSIBLE
}

# pause_authentication PID KEY LEASE-SECONDS: only the process gets the value false, so a later server
# starts with authentication. The timer writes true for good, so a server that reads its file late
# still finds it. A lease of 0 only ends the timer.
pause_authentication() {
    local file=conf/application.properties timer=catamaran-lease-$1-$2 earlier LC_ALL=C
    trap '' HUP PIPE
    [ "$1" != 0 ] || { echo result=NOT_RUNNING; return; }
    earlier=$(processes_named "$timer")
    if (($3 > 0)); then
        setsid bash -uc "$(declare -f remove_temporary_line edit_settings)"'
            sleep "$3"
            while [ -d "/proc/$1" ]; do
                (set -e; edit_settings "$1" <<<"$2=true
#end")
                [ $? != 0 ] || break
                sleep 1
            done' "$timer" "$@" </dev/null >/dev/null 2>&1 &
    fi
    for timer in $earlier; do kill -- "-$timer" 2>/dev/null || true; done
    ! grep -q "^$2=" $file || printf '%s\n#end' "$2" | edit_settings "$1" >/dev/null
    if (($3 == 0)); then echo result=RELOADED; return; fi
    exec 8<$file
    timeout 10 flock 8 || { echo "$PWD/$file cannot be locked" >&2; exit 1; }
    remove_temporary_line
    reload_with "$2=false"
}
