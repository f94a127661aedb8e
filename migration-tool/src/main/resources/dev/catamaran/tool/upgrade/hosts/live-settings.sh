# Changes a setting of a running Nacos. Nacos rereads application.properties at every change, and keeps
# the value of a line that has been deleted. So the line stays only until the reload, and no later
# server finds it. The file is written in place, which keeps its owner, mode and labels.
# shellcheck shell=bash disable=SC2154,SC2016

# set_live KEY VALUE LEASE-SECONDS DEFAULT: prints result= and a name of SettingsControl.Result.
# The value "probe" only tells whether the key could be set.
set_live() {
    local folder pid
    for folder in "$home" "$nacos2" $(as_user find "$dir" -maxdepth 1 -name 'nacos-[0-9]*' 2>/dev/null); do
        pid=$(java_pids "-Dnacos.home=$folder" | sed -n 1p)
        [ -z "$pid" ] || break
    done
    [ -n "$pid" ] || folder=$home
    as_user bash -euc "$(declare -f remove_temporary_line reload_with change_live)"'
        cd "$0"; change_live "$@"' "$folder" "${pid:-0}" "$@" </dev/null
}

# change_live PID KEY VALUE LEASE-SECONDS DEFAULT: runs in the home, as the servers' user.
change_live() {
    local file=conf/application.properties timer=catamaran-lease-$1-$2 earlier LC_ALL=C
    # a dropped connection must not leave the line in the file
    trap '' HUP PIPE
    command -v flock >/dev/null || { echo result=UNSUPPORTED; return; }
    # Nacos does not notice changes behind a link, and only the owner can restore the modification time.
    [[ ! -L $file && -w $file && (-O $file || $EUID = 0) ]] || { echo result=NOT_WRITABLE; return; }
    exec 8<$file
    flock -w 10 8 || { echo "$PWD/$file cannot be locked" >&2; exit 1; }
    remove_temporary_line
    [ -d "/proc/$1" ] || { echo result=NOT_RUNNING; return; }
    if grep -qE "^\s*$2[=:[:space:]]" conf/application*.properties ||
        grep -qzE "^(-D|--)$2=" "/proc/$1/cmdline" || grep -qziE "(^|-D|\")${2//-/.?}[=\"]" "/proc/$1/environ"; then
        echo result=SET_BY_OPERATOR
        return
    fi
    [ "$3" != probe ] || { echo result=POSSIBLE; return; }
    # the pattern does not match grep's own arguments
    earlier=$(grep -lszx "[c]${timer#c}" /proc/[0-9]*/cmdline | cut -d/ -f3)
    if (($4 > 0)); then
        setsid bash -euc "$(declare -f remove_temporary_line reload_with change_live)"'
            sleep "$1"; change_live "${@:2}"' "$timer" "$4" "$1" "$2" "$5" 0 "$5" >/dev/null 2>&1 8<&- &
    fi
    reload_with "$2=$3"
    for timer in $earlier; do kill "$timer" 2>/dev/null || true; done
}

reload_with() {
    local checksum modified logged result=UNCONFIRMED
    checksum=$(cksum <"$file")
    modified=$(stat -c %y "$file")
    logged=$(stat -Lc %s logs/nacos.log 2>/dev/null) || logged=0
    # One write, so that Nacos reads no half line. The empty line ends an unfinished last one.
    if printf '\n\n# catamaran: temporary\n%s\n' "$1" | dd bs=4k iflag=fullblock status=none >>"$file"; then
        for _ in {1..30}; do
            if tail -c "+$((logged + 1))" logs/nacos.log 2>/dev/null | grep -qaF ' config from env, '; then
                result=RELOADED
                break
            fi
            sleep 0.1
        done
        # that log line may stem from an earlier change
        sleep 0.3
    else
        result=NOT_WRITABLE
    fi
    remove_temporary_line
    # the check takes a later time for a sign that the secrets were changed
    [ "$(cksum <"$file")" != "$checksum" ] || touch -md "$modified" "$file"
    echo "result=$result"
}

# Also finds a line that a crash has left, and keeps whatever the operator has added after it.
remove_temporary_line() {
    local found start rest
    found=$(grep -abxm 1 '# catamaran: temporary' "$file") || return 0
    start=${found%%:*}
    rest=$(tail -c "+$((start + 1))" "$file" | tail -n +3; echo .)
    rest=${rest%.}
    if [ -z "$rest" ] && [ -z "$(head -c "$start" "$file" | tail -c 2)" ]; then start=$((start - 2)); fi
    printf %s "$rest" | dd of="$file" bs=1M seek="$start" iflag=fullblock oflag=seek_bytes conv=notrunc status=none
    truncate -s "$((start + ${#rest}))" "$file"
}

# Reverts the lines that PropertiesEditor has marked with the warm-up's reason.
remove_warmup() {
    if is_in_place; then in_home revert_warmup; fi
}

revert_warmup() {
    local file=conf/application.properties copy=$dir/tmp/application.properties
    local mark='^# catamaran: a starting server lists no instances' key='nacos\.naming\.data\.warmup'
    grep -q "$mark" $file || return 0
    [ -O $file ] || { echo "$PWD/$file belongs to another user" >&2; exit 1; }
    unfinished+=("$copy")
    mkdir -p "$dir/tmp"
    set -o pipefail
    LC_ALL=C sed -E "/$mark/ { N; /\n#/ N; /\n$key=true\r?\$/ { /\n#/! d; s/^[^\n]*\n#([^\n]*)\n.*/\1/; }; }" $file | write_synced "$copy"
    touch -r $file "$copy"
    replace_file "$copy" $file
}
