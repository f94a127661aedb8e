# Changes application.properties of a running Nacos for good. The functions run in the home, as the
# server's user, and may have only the programs of BusyBox.
# shellcheck shell=bash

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

# edit_settings PID: takes the new entries from standard input, since they hold secrets.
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
        printf %s "$entries"
    } >$next
    dd if=/dev/null of=$next conv=notrunc,fsync status=none
    # The check takes a later time for a sign that the server has other secrets than its file.
    touch -r $file $next
    mv $next $file
    echo result=RELOADED
}
