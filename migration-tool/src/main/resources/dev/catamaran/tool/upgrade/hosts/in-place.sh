# The layout "in-place". Every server runs in the old home, and
# is started by the operator's unit, which is never edited or disabled. What a reboot, a watchdog or
# the operator starts is decided by bin/startup.sh alone. It is one of three scripts:
#
#   Nacos's own     while a Nacos should run
#   a refusal       from a stop until the next server's files are complete
#   a member's      while a member should run
#
# In the last two cases, Nacos's own script waits beside it.
# shellcheck shell=bash disable=SC2154,SC2016

has_stub() {
    local text
    text=$(as_user cat "$home/$SCRIPT") || fail "$home/$SCRIPT cannot be read"
    [[ $text = *"$MARK"* ]]
}

# Replaces the start script with these commands. A repetition writes nothing, as the disk may be full.
write_stub() {
    local text=$'#!/bin/sh\n'$MARK$'\n'$1
    [ "$(as_user cat "$home/$SCRIPT")" != "$text" ] || return 0
    has_stub || in_home park_script
    printf '%s\n' "$text" | in_home replace_script
}

refuse_starts() {
    require_programs
    write_stub 'echo "catamaran upgrade is replacing this server. Go on with that job, or roll it back." >&2; exit 1'
}

allow_nacos() {
    if has_stub; then as_user mv -f "$home/$PARKED" "$home/$SCRIPT"; else as_user rm -f "$home/$PARKED"; fi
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

# member_script FOLDER: for its lock and its output. The option -Dreplaces lets shutdown.sh and watchdogs,
# which look for these words, find the member. A companion without a unit comes back with its host's member.
member_script() {
    local member restart_companion=''
    member_command
    printf -v member " '%s'" "${words[@]}"
    if [ "$unit" = none ]; then
        companion_command
        printf -v restart_companion " '%s'" "${words[@]}"
        restart_companion="[ ! -e catamaran-companion.pid ] ||
    grep -qszxF -e '$dir/companion' -e '-Dnacos.home=$dir/companion' /proc/[0-9]*/cmdline ||
    { nohup$restart_companion </dev/null >>logs/catamaran-companion.out 2>&1 8>&- & }"
    fi
    printf '%s\n' '# A Catamaran member stands in for Nacos until the upgrade goes on.' \
        "cd '$1' && exec 8>>member.lock || exit 1" \
        'flock -n 8 || exit 0' \
        'unset JAVA_TOOL_OPTIONS _JAVA_OPTIONS' \
        "$(limit_line)" \
        'ulimit -n "$(ulimit -Hn)"' \
        "export JAVA_HOME='$java' CATAMARAN_SETTINGS='$dir/settings.json'" \
        "$restart_companion" \
        "export CATAMARAN_JAVA_OPTS='-Xmx${heap}m -Djava.io.tmpdir=$dir/tmp -Dreplaces=$home/target/nacos-server.jar,nacos.nacos'" \
        "nohup$member </dev/null >>logs/catamaran.out 2>&1 &" \
        'echo $! >catamaran.pid || true'
}

start_catamaran() {
    as_user mkdir -p "$dir/logs" "$dir/tmp"
    write_stub "$(member_script "$dir")"
    if [ "$unit" = none ]; then as_server nacos1 setsid sh "$home/$SCRIPT" </dev/null; else start_unit catamaran; fi
    save_pid catamaran catamaran
}

start_trial_member() { as_server nacos1 "$@" setsid sh -c "$(member_script "$work")" </dev/null; }

stop_catamaran() {
    refuse_starts
    [ "$unit" = none ] || stop_unit "$unit"
    end_processes "$(pids_of catamaran)"
}

# java_for LEAST-MAJOR: the Java of the old Nacos, unless the release needs a later one.
java_for() {
    local old
    old=$(as_user cat "$dir/nacos1/cmdline" | tr '\0' '\n' | sed -n '1s#/bin/java$##p')
    if [[ -z $old || ($1 -gt 8 && $(java_major "$old") -lt $1) ]]; then echo "$java"; else echo "$old"; fi
}

# The stock script has such a line too, for macOS.
script_sets_java() {
    as_user grep -E "^\s*(export )?JAVA_HOME=[\"']?/" "$home/$PARKED" | grep -vF /System/Library/ >/dev/null
}

# The name of the folders with the files from before this later server.
kept_name() {
    local release=${1#nacos}
    echo "before-${release#-}"
}

kept_folders() {
    { as_user ls -d {"$dir","$home/data/catamaran-releases"}/"$(kept_name "$1")"{,.partial,.returning} 2>/dev/null || true; } | paste -sd' '
}

restore_release() { in_home restore_files "$dir/$(kept_name "$1")"; }

# Changes with anything from which edit_settings_for writes a release's settings.
settings_checksum() {
    as_user find -L "$home/conf" "$home/plugins" "$1/conf" "$dir"/{settings.json,secret-seed,nacos1/environ} -type f -exec cksum {} + 2>/dev/null |
        sort | cksum || true
}

# edit_settings_for RELEASE-FOLDER: does nothing if stage_release has done it with the same files.
edit_settings_for() {
    [ "$(as_user cat "$dir/tmp/staged-settings" 2>/dev/null)" != "$(settings_checksum "$1")" ] || return 0
    catamaran upgrade home edit-settings "$home" --nacos "$1" --address "$address"
}

# stage_release SERVER: does the slow parts of install_release while the old server still runs.
stage_release() {
    local from
    from=$(home_of "$1")
    edit_settings_for "$from"
    settings_checksum "$from" | as_user tee "$dir/tmp/staged-settings" >/dev/null
    in_home stage_files {.,"$from"}/target/nacos-server.jar
}

# install_release SERVER LEAST-JAVA JVM-OPTIONS
install_release() {
    local from runtime assignment
    # a repetition begins with the operator's files again
    restore_release "$1"
    from=$(home_of "$1")
    runtime=$(java_for "$2")
    assignment="JAVA_HOME=\${JAVA_HOME:-'$runtime'}"
    if [[ $runtime = "$dir"/* ]]; then
        assignment="JAVA_HOME='$home/java-17'"
    elif [ "$runtime" != "$(java_for 8)" ] || script_sets_java; then
        assignment="JAVA_HOME='$runtime'"
    fi
    edit_settings_for "$from"
    as_user sh -ec '{ head -n 1 "$0"; cat; tail -n +2 "$0"; } >"$1"' "$from/$SCRIPT" "$from/$PARKED" <<END

# catamaran: these lines give this release the mode, Java, heap, options and limit of the earlier one.
$assignment
$(limit_line)
given_options=\$JAVA_OPT
set -a; . "\$(dirname "\$0")/../conf/catamaran.env"; set +a
JAVA_OPT="\$JAVA_OPT \$given_options $3"
set -- -m $mode "\$@"
END
    in_home copy_release "$from" "$dir/$(kept_name "$1")"
    remove_staged
}

# put_back LATER-SERVER VERB...: the files go first, which frees room. A running server has both already.
put_back() {
    [ -z "$(pids_of nacos1)" ] || return 0
    restore_release "$1"
    catamaran "${@:2}"
}

# Without a unit, the script is released only once its server runs, or a watchdog could start a second.
start_new() {
    if [ "$unit" != none ]; then
        allow_nacos
        start_unit "$1"
    elif [ -z "$(pids_of nacos1)" ]; then
        refuse_starts
        start_by_script nacos1 "$PARKED" ''
    fi
    save_pid "$1" nacos1
    allow_nacos
}

stop_new() {
    [ -z "$(pids_of nacos1)" ] || way_back "$1"
    stop_old
}

start_old() {
    [ "$unit" = none ] || allow_nacos
    start_saved nacos1 "$2"
    allow_nacos
}

stop_old() {
    refuse_starts
    stop_nacos nacos1 "$unit" keep-enabled
}

# Gives a running server its start script back.
repair_script() {
    if [ -n "$(pids_of catamaran)" ]; then
        as_user grep -qF member.lock "$home/$SCRIPT" || write_stub "$(member_script "$dir")"
    elif [ -n "$(pids_of nacos1)" ] && has_stub && ! as_user grep -qF member.lock "$home/$SCRIPT"; then
        allow_nacos
    fi
}

boot() {
    if has_stub && [ -n "$(pids_of nacos1)" ]; then echo script-refuses=1; fi
    unit_states
}

# way_back LATER-SERVER: fails if a cleanup has removed what the return from it needs.
way_back() {
    has_stub || require_kept "$dir/$(kept_name "$1")"
}
