# The actions of the layout "in-place", which follow node.sh. Every server runs in the old home, and
# is started by the operator's unit, which is never edited or disabled. What a reboot, a watchdog or
# the operator starts is decided by bin/startup.sh alone. It is one of three scripts:
#
#   Nacos's own     while a Nacos should run
#   a refusal       from a stop until the next server's files are complete
#   a member's      while a member should run
#
# In the last two cases, Nacos's own script waits beside it.
#
# shellcheck shell=bash disable=SC2154,SC2016

SCRIPT=bin/startup.sh
PARKED=bin/startup-nacos.sh

# Prints why the Nacos with this process id cannot be replaced in place, if anything.
in_place_obstacle() {
    local file folder own properties
    own=$(unit_of "$1")
    for file in "$SCRIPT" target/nacos-server.jar conf/{application.properties,nacos-logback.xml}; do
        for folder in "$home/${file%/*}" "$(dirname "$(as_user readlink -m "$home/$file")")"; do
            as_user test -w "$folder" || { echo "$user cannot write $folder"; return; }
        done
    done
    if ! as_user grep -qzxF "BASE_DIR=$home" "/proc/$1/environ" ||
        ! grep -qzxF "$home/target/nacos-server.jar" "/proc/$1/cmdline"; then
        echo "Nacos was not started by $home/$SCRIPT from target/nacos-server.jar"
    elif ! has_room target || ! has_room data; then
        echo "the disk of $home/target or $home/data has no room for a copy of that folder and 200 MB"
    elif ! type flock cmp >/dev/null 2>&1; then
        echo "the host lacks flock or cmp"
    elif [ "$own" != none ]; then
        properties=$(systemctl show -p Type -p PIDFile -p ExecStart "$own")
        [[ $properties =~ Type=(forking|oneshot) && $properties = *startup.sh* && $properties != *PIDFile=/* ]] ||
            echo "the unit $own has a PIDFile, is not of Type=forking, or does not run startup.sh"
    fi
}

has_room() {
    (($(as_user df -Pm "$home/$1" | awk 'NR == 2 { print $4 }') > 200 + $(as_user du -smL "$home/$1" | cut -f1)))
}

has_stub() {
    local text
    text=$(as_user cat "$home/$SCRIPT") || fail "$home/$SCRIPT cannot be read"
    [[ $text = *"$MARK"* ]]
}

# Replaces the start script with the commands on standard input.
write_stub() {
    has_stub || as_user cp -Ppf "$home/$SCRIPT" "$home/$PARKED"
    { printf '#!/bin/sh\n%s\n' "$MARK"; cat; } | as_user sh -ec 'cat >"$0.new"
        chmod --reference="$0" "$0.new"; sync "$0.new" "$1"; mv "$0.new" "$0"' "$home/$SCRIPT" "$home/$PARKED"
}

refuse_starts() {
    as_user test -x "$dir/catamaran/bin/catamaran" ||
        fail "$dir has been cleaned up. Run catamaran upgrade check, which copies the programs again"
    write_stub <<'END'
echo "catamaran upgrade is replacing this server. Go on with that job, or roll it back." >&2
exit 1
END
}

allow_nacos() {
    if has_stub; then as_user mv "$home/$PARKED" "$home/$SCRIPT"; fi
}

# If a new server fails to start, Restart= would also restart the units that require this one. So that
# is suspended until a server listens, by a transient unit that needs no driver.
suspend_restarts() {
    local drop_in listens
    [[ $(systemctl show -p RequiredBy -p ConsistsOf "$unit") = *.service* ]] || return 0
    drop_in=$(add_drop_in starting Restart=no)
    listens="grep -qsE ':$(printf %04X "$port") 0+:0000 0A' /proc/net/tcp /proc/net/tcp6"
    as_root systemd-run /bin/bash -c \
        "for _ in {1..600}; do $listens && break; sleep 1; done; rm -f $drop_in; systemctl daemon-reload" ||
        { as_root rm "$drop_in" && as_root systemctl daemon-reload; }
}

start_unit() {
    suspend_restarts
    as_root systemctl reset-failed "$unit" 2>/dev/null || true
    as_root systemctl start "$unit" || fail "$(server_log "$1")"
}

# A companion without a unit comes back with the member of its host.
companion_line() {
    [ "$unit" != none ] || cat <<END
[ ! -e catamaran-companion.pid ] || grep -qszxF -e "$dir/companion" -e "-Dnacos.home=$dir/companion" /proc/[0-9]*/cmdline ||
    { nohup "$dir/catamaran/bin/catamaran" companion --nacos "$nacos2" --home "$home" --address "$companion" \\
        --companion-home "$dir/companion" --start </dev/null >>logs/catamaran-companion.out 2>&1 8>&- & }
END
}

# The option -Dreplaces lets shutdown.sh and watchdogs, which look for these words, find the member.
start_member() {
    as_user mkdir -p "$dir/logs" "$dir/tmp"
    write_stub <<END
# A Catamaran member stands in for Nacos until the upgrade goes on.
cd "$dir" && exec 8>>member.lock || exit 1
flock -n 8 || exit 0
unset JAVA_TOOL_OPTIONS _JAVA_OPTIONS
ulimit -n "\$(ulimit -Hn)"
export JAVA_HOME="$java" CATAMARAN_SETTINGS="$dir/settings.json"
$(companion_line)
export CATAMARAN_JAVA_OPTS="-Xmx${heap}m -Djava.io.tmpdir=$dir/tmp -Dreplaces=$home/target/nacos-server.jar,nacos.nacos"
nohup "$dir/catamaran/bin/catamaran" serve --home "$home" --address "$address" \\
    --set "catamaran.listen=$(as_user cat "$dir/listen")" ${companion:+--set \"catamaran.config.upstream=http://$companion\"} \\
    </dev/null >>logs/catamaran.out 2>&1 &
END
    if [ "$unit" = none ]; then as_server nacos1 setsid sh "$home/$SCRIPT" </dev/null; else start_unit catamaran; fi
    save_pid catamaran catamaran
}

stop_member() {
    refuse_starts
    [ "$unit" = none ] || stop_unit "$unit"
    end_processes "$(pids_of catamaran)"
}

# The Java of a release: that of the old Nacos, unless the release needs a later one.
java_for() {
    local old
    old=$(as_user cat "$dir/nacos1/cmdline" | tr '\0' '\n' | sed -n '1s#/bin/java$##p')
    if [[ -z $old || ($1 = 3.* && $(java_major "$old") -lt 17) ]]; then echo "$java"; else echo "$old"; fi
}

# Runs as the servers' user, in the home. A file keeps its mode, and a link stays a link.
# replace_file FROM TO
replace_file() {
    local to
    if cmp -s "$1" "$2"; then return; fi
    to=$(readlink -f "$2")
    (umask 077 && cat "$1" >"$to.new")
    chmod --reference="$([ -e "$to" ] && echo "$to" || echo "$1")" "$to.new"
    touch -r "$1" "$to.new"
    sync "$to.new"
    cmp "$1" "$to.new"
    mv "$to.new" "$to"
}

# copy_release FROM KEPT: the folder with the old files gets its name only when it has them all.
copy_release() {
    local file files=("$PARKED" target/nacos-server.jar)
    for file in "$1"/conf/*; do
        case $file in
        *.dist | */cluster.conf) ;;
        # the console's announcements are the operator's texts
        *.conf) [ -e "conf/${file##*/}" ] || files+=("conf/${file##*/}") ;;
        *) files+=("conf/${file##*/}") ;;
        esac
    done
    if [ ! -d "$2" ]; then
        rm -rf "$2.new"
        mkdir -p "$2.new"/{bin,conf,target}
        printf '%s\n' "${files[@]}" >"$2.new/files"
        for file in "${files[@]}"; do [ ! -e "$file" ] || replace_file "$file" "$2.new/$file"; done
        # a later check would read the next server in their place
        cp -rp "$dir"/{nacos1,settings.json,listen} "$2.new"
        sync "$2.new/files"
        mv "$2.new" "$2"
    fi
    for file in "${files[@]}"; do replace_file "$1/$file" "$file"; done
}

# restore_release KEPT: the later release's settings are kept, since the operator may have edited them.
restore_release() {
    local file
    [ -d "$1" ] || return 0
    mkdir -p "$dir/backup"
    cp --backup=numbered conf/application.properties "$dir/backup/undone.properties"
    while read -r file; do
        if [ -e "$1/$file" ]; then replace_file "$1/$file" "$file"; else rm -f "$file"; fi
    done <"$1/files"
    cp -rp "$1"/{nacos1,settings.json,listen} "$dir"
    mv -T "$1" "$1.new"
    rm -r "$1.new"
}

in_home() {
    as_user bash -euc "$(declare -f replace_file "$1"; declare -p dir PARKED)"$'\n''cd "$0"; "$@"' "$home" "$@"
}

# The stock script has such a line too, for macOS.
script_sets_java() {
    as_user grep -E "^\s*(export )?JAVA_HOME=[\"']?/" "$home/$PARKED" | grep -vF /System/Library/ >/dev/null
}

# install_release RELEASE
install_release() {
    local from runtime assignment
    # a repetition begins with the operator's files again
    in_home restore_release "$dir/before-$1"
    from=$(home_of "nacos-$1")
    runtime=$(java_for "$1")
    assignment="JAVA_HOME=\${JAVA_HOME:-'$runtime'}"
    if [[ $runtime = "$dir"/* ]]; then
        assignment="JAVA_HOME='$home/java-17'"
    elif [ "$runtime" != "$(java_for 2)" ] || script_sets_java; then
        assignment="JAVA_HOME='$runtime'"
    fi
    catamaran upgrade home edit-settings "$home" --nacos "$from" --address "$address"
    as_user sh -ec '{ head -n 1 "$0"; cat; tail -n +2 "$0"; } >"$1"' "$from/$SCRIPT" "$from/$PARKED" <<END

# catamaran: these lines give this release the mode, Java, heap and options of the earlier one.
$assignment
given_options=\$JAVA_OPT
set -a; . "\$(dirname "\$0")/../conf/catamaran.env"; set +a
JAVA_OPT="\$JAVA_OPT \$given_options$([ "$mode" = cluster ] || echo ' -Dnacos.server.ip=127.0.0.1')"
set -- -m $mode "\$@"
END
    in_home copy_release "$from" "$dir/before-$1"
}

# Without a unit, the script is released only once its server runs, or a watchdog could start a second.
start_installed() {
    if [ "$unit" != none ]; then
        allow_nacos
        start_unit "$1"
    elif [ -z "$(pids_of nacos1)" ]; then
        refuse_starts
        # the old script has added its whole command line to JAVA_OPT
        as_server nacos1 env -i setsid /bin/bash -euc 'cd "$(<"$0/cwd")" || cd /
            while IFS= read -rd "" one; do export "$one" 2>/dev/null || true; done <"$0/environ"
            unset JAVA_OPT; ulimit -n "$(ulimit -Hn)"; exec /bin/bash "$1"' \
            "$dir/nacos1" "$home/$PARKED" </dev/null >/dev/null 2>&1
    fi
    save_pid "$1" nacos1
    allow_nacos
}

start_earlier() {
    [ "$unit" = none ] || allow_nacos
    start_saved nacos1
    allow_nacos
}

# $2 and $3 are the earlier and the later release, which the staged way calls 2.
act_in_place() {
    case $1 in
    stop-nacos1 | stop-nacos2 | stop-old | stop-new)
        if [[ $1 = stop-new ]] && ! has_stub && ! as_user test -d "$dir/before-$3"; then
            fail "$dir/before-$3 has been removed, so there is no release to return to"
        fi
        refuse_starts
        stop_nacos restarted "$unit"
        ;;
    boot)
        if has_stub && [ -n "$(pids_of nacos1)" ]; then echo script-refuses=1; fi
        boot
        ;;
    prove-nacos2)
        if [[ $(java_for "$3") = "$dir"/* ]]; then as_user cp -rfT "$java" "$home/java-17"; fi
        act "$@"
        ;;
    start-catamaran) start_member ;;
    stop-catamaran) stop_member ;;
    prepare-nacos2)
        catamaran upgrade home rebuild-logs "$home"
        install_release 2
        ;;
    start-nacos2) start_installed nacos2 ;;
    prepare-return)
        in_home restore_release "$dir/before-2"
        act "$@"
        ;;
    start-nacos1) start_earlier ;;
    prepare-new)
        catamaran upgrade home set-aside "$home" --release "$3" --address "$([ "$mode" = cluster ] || echo "$address")"
        install_release "$3"
        ;;
    start-new) start_installed "nacos-$3" ;;
    return-derby) catamaran upgrade home return-derby "$home" --release "$3" ;;
    start-old)
        if [ -z "$(pids_of nacos1)" ]; then
            catamaran upgrade home put-back "$home" --release "$3"
            in_home restore_release "$dir/before-$3"
        fi
        variable=$4 start_earlier
        ;;
    *) act "$@" ;;
    esac
}
