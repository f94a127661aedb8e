# Finds and removes what an upgrade has left on a node.
# shellcheck shell=bash disable=SC2154,SC2016

# Prints the kind and the path of each file that may be left. It runs as the servers' user, and names
# only what the driver makes, so anything else in these folders stays.
leftover_files() {
    local file process=SECRETS
    [ -e "$dir/.catamaran-dir" ] || return 0
    # the old Nacos of a separate home is started from its saved command line
    [ "$layout" = in-place ] || process=OLD_RELEASE
    printf 'PROGRAMS %s\n' "$dir"/{catamaran,java,tmp,trial,logs,journal*,progress.json*,listen,member.lock,.cache,*.pid}
    [ ! -e "$home/java-17/.catamaran-stamp" ] || echo "PROGRAMS $home/java-17"
    printf 'SECRETS %s\n' "$dir"/{settings.json,secret-seed,catamaran-admin-token,companion,restarted}
    echo "$process $dir/nacos1"
    printf 'BACKUPS %s\n' "$dir"/backup/{{home,database}-????????T??????Z.{tar,sql},undone.properties}{,.partial,.~*~}
    printf 'OLD_RELEASE %s\n' "$dir"/before-* "$home/data/catamaran-releases" \
        {"$home","$nacos2"}/data/{attempt-[0-9]*,protocol/raft/*/log-before-[0-9]*}
    for file in "$nacos2" "$dir"/nacos-[0-9]*/; do
        file=${file%/}
        [ -e "$file/.catamaran-stamp" ] || continue
        if [ ! -e "$file/data" ]; then
            echo "PROGRAMS $file"
        elif [ "$file" != "$nacos2" ]; then
            # not the target's home, which may hold the only current data even while it is stopped
            echo "OLD_RELEASE $file"
        fi
    done
}

# Everything by which the running servers, or their next start, refer to files.
references() {
    local file
    for file in /proc/[0-9]*/cmdline; do
        if grep -qszE '(^|/)java$' "$file"; then tr '\0' '\n' <"$file" || true; fi
    done
    as_user cat "$home/bin/startup.sh" 2>/dev/null || [ "$layout" != in-place ] || fail "$home/bin/startup.sh cannot be read"
}

# Prints a line "leftover KIND used|unused MB PATH" for each.
leftovers() {
    local kind path use name text states
    [ -n "$(pids_of nacos1; pids_of nacos2)" ] || fail "no Nacos runs in $home or $nacos2, so what it needs is unknown"
    [ -z "$(pids_of catamaran)" ] || fail "a member runs in $home. Finish the upgrade or roll it back, or stop a stray member"
    text=$(references)
    states=$(unit_states)
    while IFS='= ' read -r name _ use; do
        name=${name#unit.}
        if [ "$name" != "${unit%.service}" ] && is_own_unit "$name"; then
            # no Nacos needs the companion, which a reboot may have started again
            [[ $use = active && $name = nacos* ]] && use=used || use=unused
            # a server that was restarted by hand still needs its unit at the next boot
            if [[ $name = nacos* && -n $(pids_of "${name%"$suffix"}") ]]; then use=used; fi
            echo "leftover UNITS $use 0 $UNITS/$name.service"
        fi
    done <<<"$states"
    as_user bash -ec "$(declare -f leftover_files; declare -p dir home nacos2 layout); leftover_files" |
        while read -r kind path; do
            as_user test -e "$path" || continue
            [[ $text$'\n' = *"$path"[/\"\'$'\n']* ]] && use=used || use=unused
            echo "leftover $kind $use $(as_user du -sm "$path" | cut -f1) $path"
        done
}

# remove_leftovers PATH...: only those that are still listed as unused.
remove_leftovers() {
    local listed kind use path
    listed=$(leftovers)
    while read -r _ kind use _ path; do
        [[ $use = unused && " $* " = *" $path "* ]] || continue
        if [ "$kind" = UNITS ]; then
            disable "$(basename "$path" .service)"
            stop_unit "$(basename "$path" .service)"
            as_root rm "$path"
            as_root systemctl daemon-reload
        else
            remove_tree "$path"
        fi
    done <<<"$listed"
    as_user rmdir "$dir/backup" 2>/dev/null || true
    [ "$(as_user ls -A "$dir" 2>/dev/null)" != .catamaran-dir ] || remove_tree "$dir"
}

# Root removes no more than the empty folder that it has made.
remove_tree() {
    as_user rm -rf --one-file-system "$1" 2>/dev/null || { [[ $1 = "$dir" || $1 = "$nacos2" ]] && as_root rmdir "$1"; } ||
        fail "$user cannot remove $1"
}

require_kept() {
    as_user test -d "$1" ||
        fail "$1 is not there, so there is no release to return to. Install the old one anew, and use catamaran migrate"
}

require_programs() {
    as_user test -x "$dir/catamaran/bin/catamaran" ||
        fail "$dir has been cleaned up. Run catamaran upgrade check, which copies the programs again"
}
