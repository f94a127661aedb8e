# The commands of a member and of the companion, and the member's trial.
# shellcheck shell=bash disable=SC2154,SC2016,SC2034

# These two put a command into the array $words. $listen, if set, replaces the saved value.
member_command() {
    words=("$dir/catamaran/bin/catamaran" serve --home "$home" --address "$address"
        --set "catamaran.listen=${listen:-$(as_user cat "$dir/listen" 2>/dev/null || echo address)}")
    [ -z "$companion" ] || words+=(--set "catamaran.config.upstream=http://$companion")
}

companion_command() {
    words=("$dir/catamaran/bin/catamaran" companion --nacos "$nacos2" --home "$home" --address "$companion"
        --companion-home "$dir/companion" --start)
}

start_companion() {
    companion_command
    start_own catamaran-companion "${words[@]}"
}

# The last command of an upgrade or a rollback, so it also ends the trial member of a killed script.
stop_companion() {
    end_trial
    stop_own catamaran-companion
    as_user rm -f "$dir/catamaran-companion.pid"
}

# An HTTP port below those of outgoing connections, whose raft and gRPC ports are free too.
free_port() {
    local http port taken
    for _ in {1..100}; do
        http=$((21000 + RANDOM % 10000)) taken=''
        for port in $((http - 1000)) $http $((http + 1000)) $((http + 1001)); do taken+=$(sockets 0A); done
        [ -n "$taken" ] || { echo $http; return; }
    done
    fail "there are no free ports between 20000 and 32000"
}

end_trial() {
    local pid work=$dir/trial/member home=$dir/trial/member/home
    for pid in $(pids_of catamaran); do as_user kill -KILL "$pid" || true; end_processes "$pid"; done
    as_user rm -rf "$work"
}

# Starts a member as the layout will, but alone, on loopback and in an empty home.
prove_member() {
    local deadline=$((SECONDS + 240)) started='catamaran ready' log
    # with authentication, it is ready only once a Nacos server has told it the permissions
    [ -n "$companion" ] || started+='|knowledge=APPLIED'
    work=$dir/trial/member home=$dir/trial/member/home listen=address
    address=127.0.0.1:$(free_port) log=$work/logs/catamaran.out
    end_trial
    trap end_trial EXIT
    as_user mkdir -p "$work/logs" "$home/conf" "$dir/tmp"
    # the variable overrides any address server in the old server's settings
    start_trial_member env "CATAMARAN_MEMBERS=$address"
    until as_user grep -qsE "$started" "$log"; do
        if ! is_running "$(as_user cat "$work/catamaran.pid")" || ((SECONDS > deadline)); then
            fail "the trial member has ended, or was not ready in four minutes:"$'\n'"$(as_user tail -n 400 "$log" | excerpt)"
        fi
        sleep 0.2
    done
    echo "A member started with this node's settings."
    warm_up
}

# Shortens the member's start, and so the gap. It takes half a minute, which no step waits for.
warm_up() {
    as_user test -f "$dir/catamaran/libexec/server/classes.jsa" && return
    as_user env JAVA_HOME="$java" HOME="$dir" setsid bash -c 'nice "$0" warm-up >/dev/null 2>&1 &' \
        "$dir/catamaran/bin/catamaran" </dev/null
}
