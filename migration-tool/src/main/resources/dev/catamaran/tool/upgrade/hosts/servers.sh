# Starts and stops servers, as far as both layouts do it alike.
# shellcheck shell=bash disable=SC2154,SC2016

# start_own NAME COMMAND...: in a unit of the driver if the old Nacos has a unit, else as a detached process.
# $work, if set, takes the place of $dir for its output.
start_own() {
    local name=$1 work=${work:-$dir} options="-Xmx${heap}m -Djava.io.tmpdir=$dir/tmp" pid='' nacos lines
    nacos=$(home_of "$name")
    shift
    as_user mkdir -p "$work/logs" "$dir/tmp"
    as_user rm -f "$work/$name.pid"
    if [ "$unit" != none ]; then
        lines=$'Restart=on-failure\nRestartSec=5\n'
        if [[ $name = nacos* ]]; then
            # not EnvironmentFile, which systemd reads as root
            write_unit "$UNITS/$name$suffix.service" forking "${lines}WorkingDirectory=$nacos" \
                /bin/bash -aec "'. $nacos/conf/catamaran.env && exec $*'"
        else
            lines+="WorkingDirectory=$dir"$'\nRestartPreventExitStatus=2 3\n'
            lines+="Environment=CATAMARAN_SETTINGS=$dir/settings.json \"CATAMARAN_JAVA_OPTS=$options\""
            write_unit "$UNITS/$name$suffix.service" simple "$lines" /bin/sh "$@"
        fi
        as_root systemctl daemon-reload
        # first, since a resumed job does not start a server that answers
        enable_unit "$name$suffix"
        as_root systemctl reset-failed "$name$suffix" 2>/dev/null || true
        as_root systemctl start "$name$suffix" || fail "$(server_log "$name")"
        pid=$(systemctl show -p MainPID "$name$suffix" | cut -d= -f2)
    elif pid=$(pids_of "$name") && [ -z "$pid" ]; then
        as_server nacos1 env JAVA_HOME="$java" CATAMARAN_SETTINGS="$dir/settings.json" CATAMARAN_JAVA_OPTS="$options" \
            setsid bash -c 'cd "$0"; ulimit -n "$(ulimit -Hn)"
                if [[ $1 = nacos* ]]; then set -a; . "$2/conf/catamaran.env"; cd "$2"; fi
                "${@:3}" </dev/null >>"$0/logs/$1.out" 2>&1 &
                if [[ $1 = nacos* ]]; then wait $!; else echo $! >"$1.pid"; fi' \
            "$work" "$name" "$nacos" "$@" </dev/null
    fi
    if [[ $name = nacos* ]]; then
        save_pid "$name" "$name"
    elif [ -n "$pid" ]; then
        echo "$pid" | as_user tee "$work/$name.pid" >/dev/null
    fi
}

# The empty file tells repair_boot that the driver has disabled a unit which may still run.
disable_for_stop() {
    as_user touch "$dir/stopping-$1" || true
    disable "$1"
}

# A start or a stop that was cut off can leave a server running that a reboot would not bring back.
# The driver does not always repeat that command, so each of its runs ends with this one.
repair_boot() {
    local name drop_in
    if is_in_place; then repair_script; fi
    [ "$unit" != none ] || return 0
    for name in $(as_user ls "$dir" 2>/dev/null | sed -n 's/^stopping-//p'); do
        if [ "$name" = "$unit" ] || is_own_unit "$name"; then
            [ "$(systemctl is-active "$name")" != active ] || enable_unit "$name"
        fi
        as_user rm -f "$dir/stopping-$name"
    done
    drop_in=$(drop_in_file variable)
    if [ -e "$drop_in" ]; then
        as_root rm "$drop_in"
        as_root systemctl daemon-reload
    fi
}

# Each stop and start has the name of its command. The layouts treat these releases like any other.
stop_nacos1() { stop_old "$@"; }
start_nacos1() { start_old "$@"; }
stop_nacos2() { stop_new "$@"; }
start_nacos2() { start_new "$@"; }

stop_own() {
    if is_own_unit "$1$suffix"; then
        disable_for_stop "$1$suffix"
        as_root systemctl stop "$1$suffix"
        as_user rm -f "$dir/stopping-$1$suffix"
    fi
    end_processes "$(pids_of "$1")"
}

# has_closed_data PID: the open jar shows that the list could be read.
has_closed_data() {
    local files
    files=$(as_user ls -l "/proc/$1/fd" 2>/dev/null || true)
    [[ $files = *.jar* && ! $files =~ /protocol/raft/|/naming/data/|derby-data/ ]]
}

# stop_nacos SERVER UNIT [keep-enabled]. Nacos closes its port and its raft at once, and then waits half a minute for
# idle thread pools. That would be most of a gap, so it is killed once it has closed its data, or after two seconds.
stop_nacos() {
    local pids pid state tenths own=$2 deadline=$((SECONDS + 60))
    pids=$(pids_of "$1")
    if [ "$unit" = none ] || ! has_unit "$own"; then
        own=''
        for pid in $pids; do as_user kill "$pid" || true; done
    else
        state=$(boot_state "$own")
        if [ -z "${3:-}" ] && [[ $state = enabled* ]]; then
            [ "$1" != nacos1 ] || as_user touch "$dir/nacos1/was-enabled"
            disable_for_stop "$own"
        fi
        as_root systemctl stop --job-mode=ignore-dependencies --no-block "$own"
    fi
    for pid in $pids; do
        while is_running "$pid" && [ -n "$(sockets 0A)" ] && ((SECONDS < deadline)); do sleep 0.1; done
        for tenths in {1..20}; do
            if ! is_running "$pid" || { ((tenths > 3)) && has_closed_data "$pid"; }; then break; fi
            sleep 0.1
        done
        ! is_running "$pid" || as_user kill -KILL "$pid" || true
    done
    if [ -n "$own" ]; then
        stop_unit "$own"
        as_user rm -f "$dir/stopping-$own"
    fi
    end_processes "$pids"
}

# Without a unit, the saved command line is the only record of the options that a server was given.
# start_saved SERVER VARIABLE: the variable, unless it is empty, is a NAME=VALUE for this start alone.
start_saved() {
    local variable=$2 status=0 drop_in
    if [ "$unit" != none ] && [ -n "$variable" ]; then
        drop_in=$(add_drop_in variable "Environment=$variable")
        as_root systemctl start "$unit" || status=$?
        as_root rm "$drop_in"
        as_root systemctl daemon-reload
        return "$status"
    elif [ "$unit" != none ]; then
        as_root systemctl start "$unit"
    elif [ -z "$(pids_of "$1")" ]; then
        as_server "$1" env -i ${variable:+"$variable"} setsid /bin/bash -euc 'arguments=() dotted=()
            while IFS= read -rd "" one; do arguments+=("$one"); done <"$0/cmdline"
            cd "$(<"$0/cwd")" || cd /
            while IFS= read -rd "" one; do export "$one" 2>/dev/null || dotted+=("$one"); done <"$0/environ"
            nohup env ${dotted[@]+"${dotted[@]}"} "${arguments[@]}" </dev/null >>"$1/logs/start.out" 2>&1 &' \
            "$dir/$1" "$home" </dev/null
    fi
}

# start_by_script SAVED SCRIPT VARIABLE: in the environment of a saved process, whose own script has added
# its whole command line to JAVA_OPT. A script in a separate home does not read catamaran.env itself.
start_by_script() {
    as_server "$1" env -i ${3:+"$3"} setsid /bin/bash -euc 'cd "$(<"$0/cwd")" || cd /
        while IFS= read -rd "" one; do export "$one" 2>/dev/null || true; done <"$0/environ"
        unset JAVA_OPT CUSTOM_NACOS_MEMORY; ulimit -n "$(ulimit -Hn)"
        grep -qF catamaran.env "$1/$2" || { set -a; . "$1/conf/catamaran.env"; }
        exec /bin/bash "$1/$2" -m "$3" >/dev/null 2>>"$1/logs/start.out"' "$dir/$1" "$home" "$2" "$mode" </dev/null ||
        fail "$home/$2 failed: $(as_user tail -n 400 "$home/logs/start.out" | excerpt)"
}

# A restart concerns whichever Nacos runs: the file's old one, or its target after an upgrade.
# This sets home and unit to those of the server that stop_same found.
choose_restarted() {
    local server
    server=$(as_user cat "$dir/restarted/server") || fail "no Nacos runs in $home or $nacos2"
    case $server in
    nacos1) ;;
    nacos2 | nacos-[0-9]*) home=$nacos2 && { [ "$unit" = none ] || unit=$server$suffix; } ;;
    *) fail "$dir/restarted/server is damaged" ;;
    esac
}

# stop_same SERVER
stop_same() {
    local server pid
    for server in nacos1 nacos2 "$1"; do
        pid=$(pids_of "$server" | head -n 1)
        [ -n "$pid" ] || continue
        case $server/$(unit_of "$pid") in
        "nacos1/$unit" | "$server/$server$suffix") ;;
        */none) [ "$unit" = none ] || continue ;;
        *) continue ;;
        esac
        require_program "$pid"
        make_dir
        save_process "$pid" restarted
        echo "$server" | as_user tee "$dir/restarted/server" >/dev/null
        pid=found
        break
    done
    [ "$pid" = found ] || [ -z "$(sockets 0A)" ] ||
        fail "the running Nacos has another home or unit than the file says. Write a new file with catamaran upgrade init"
    choose_restarted
    stop_nacos restarted "$unit" keep-enabled
}

# start_same SERVER VARIABLE. The saved command line would ignore an edit of catamaran.env.
start_same() {
    choose_restarted
    if [[ $unit = none && -z $(pids_of restarted) ]] &&
        as_user sh -c '[ "$(stat -Lc %Z "$0")" -ge "$(cat "$1")" ]' "$home/conf/catamaran.env" "$dir/restarted/started" 2>/dev/null; then
        start_by_script restarted "$SCRIPT" "$2"
    else
        start_saved restarted "$2"
    fi
    save_pid restarted restarted
}
