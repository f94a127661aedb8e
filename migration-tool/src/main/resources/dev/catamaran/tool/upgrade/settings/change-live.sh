# Changes a setting of a running Nacos. Nacos rereads application.properties at every change, and keeps
# the value of a line that has been deleted. So the line stays only until the reload, and no later
# server finds it. The file is written in place, which keeps its owner, mode and labels.
# The images of Nacos have bash, but may have only the programs of BusyBox.
# shellcheck shell=bash disable=SC2016

# change_live PID KEY VALUE LEASE-SECONDS DEFAULT: runs in the home, as the servers' user.
# The value "probe" only tells whether the key could be set.
change_live() {
    local file=conf/application.properties timer=catamaran-lease-$1-$2 earlier LC_ALL=C
    # a dropped connection must not leave the line in the file
    trap '' HUP PIPE
    command -v flock >/dev/null || { echo result=UNSUPPORTED; return; }
    # Nacos does not notice changes behind a link, and only the owner can restore the modification time.
    [[ ! -L $file && -w $file && (-O $file || $EUID = 0) ]] || { echo result=NOT_WRITABLE; return; }
    exec 8<$file
    timeout 10 flock 8 || { echo "$PWD/$file cannot be locked" >&2; exit 1; }
    remove_temporary_line
    [ -d "/proc/$1" ] || { echo result=NOT_RUNNING; return; }
    if grep -qE "^\s*$2[=:[:space:]]" conf/application*.properties ||
        tr '\0' '\n' <"/proc/$1/cmdline" | grep -qE "^(-D|--)$2=" ||
        tr '\0' '\n' <"/proc/$1/environ" | grep -qiE "(^|-D|\")${2//-/.?}[=\"]"; then
        echo result=SET_BY_OPERATOR
        return
    fi
    [ "$3" != probe ] || { echo result=POSSIBLE; return; }
    earlier=$(processes_named "$timer")
    if (($4 > 0)); then
        setsid bash -euc "$(declare -f processes_named remove_temporary_line reload_with change_live)"'
            sleep "$1"; change_live "${@:2}"' "$timer" "$4" "$1" "$2" "$5" 0 "$5" >/dev/null 2>&1 8<&- &
    elif [ "$3" != "$5" ]; then
        # Nacos does not show the value, so this process stands for it until the server ends.
        setsid bash -c 'cd /; while [ -d "/proc/$1" ]; do sleep 5; done' "$timer" "$1" >/dev/null 2>&1 8<&- &
    fi
    reload_with "$2=$3"
    for timer in $earlier; do kill -- "-$timer" 2>/dev/null || true; done
}

# find_temporary PID KEY...: whether one of these keys has a temporary value.
find_temporary() {
    local key result=POSSIBLE
    for key in "${@:2}"; do [ -z "$(processes_named "catamaran-lease-$1-$key")" ] || result=RELOADED; done
    echo "result=$result"
}

# Prints the IDs of the background scripts of this name, which is their fourth argument.
processes_named() {
    local process name
    for process in /proc/[0-9]*; do
        { for _ in 1 2 3 4; do read -rd '' name || name=''; done; } 2>/dev/null <"$process/cmdline" || continue
        [ "$name" != "$1" ] || echo "${process#/proc/}"
    done
}

reload_with() {
    local checksum modified seconds logged accessed=0 result=UNCONFIRMED
    checksum=$(sha256sum <"$file")
    modified=$(stat -c %y "$file") seconds=$(stat -c %Y "$file")
    logged=$(stat -Lc %s logs/nacos.log 2>/dev/null) || logged=0
    # Nacos 1.x logs no reload, and nor does 3.x at the level that hides its secrets. But every release
    # reads the file, which changes its access time unless the file system is mounted with noatime.
    touch -ad @0 "$file" 2>/dev/null || accessed=$(stat -c %X "$file")
    # One write, so that Nacos reads no half line. The empty line ends an unfinished last one.
    if printf '\n\n# catamaran: temporary\n%s\n' "$1" | dd bs=4k iflag=fullblock status=none >>"$file"; then
        for _ in {1..30}; do
            if [ "$(stat -c %X "$file")" != "$accessed" ] ||
                tail -c "+$((logged + 1))" logs/nacos.log 2>/dev/null | grep -qaF ' config from env, '; then
                result=RELOADED
                break
            fi
            sleep 0.1
        done
        # either sign may stem from an earlier change
        sleep 0.3
    else
        result=NOT_WRITABLE
    fi
    remove_temporary_line
    # the check takes a later time for a sign that the secrets were changed
    [ "$(sha256sum <"$file")" != "$checksum" ] || touch -md "$modified" "$file" 2>/dev/null || touch -d "@$seconds" "$file"
    echo "result=$result"
}

# Also finds a line that a crash has left, and keeps whatever the operator has added after it.
remove_temporary_line() {
    local found start rest
    found=$(grep -anxm 1 '# catamaran: temporary' "$file") || return 0
    start=$(head -n "$((${found%%:*} - 1))" "$file" | wc -c)
    rest=$(tail -c "+$((start + 1))" "$file" | tail -n +3; echo .)
    rest=${rest%.}
    if [ -z "$rest" ] && [ -z "$(head -c "$start" "$file" | tail -c 2)" ]; then start=$((start - 2)); fi
    printf %s "$rest" | dd of="$file" bs=1 seek="$start" conv=notrunc status=none
    truncate -s "$((start + ${#rest}))" "$file"
}

# in_container FUNCTION ARGUMENT...: runs in the home, and passes the server's process ID first.
in_container() {
    local process pid=0
    # a mounted file is the operator's, other servers may share it, and Nacos may not notice a change
    if [[ $1 = change_live || $1 = probe_edit ]] && grep -qE " $PWD(/conf(/application\.properties)?)? " /proc/self/mountinfo; then
        echo result=MOUNTED
        return
    fi
    for process in /proc/[0-9]*; do
        ! tr '\0' '\n' 2>/dev/null <"$process/cmdline" | grep -qxF -- "-Dnacos.home=$PWD" || pid=${process#/proc/}
    done
    "$1" "$pid" "${@:2}"
}
