# Installs, backs up and tests while the old server still runs.
# shellcheck shell=bash disable=SC2154,SC2016

# Root makes a folder only where the servers' user controls no part of its path, and so cannot
# redirect it with a link.
make_folder() {
    local parent=$1
    if as_user mkdir -p "$1" 2>/dev/null; then return; fi
    while parent=${parent%/*} && [ -n "$parent" ]; do
        if as_user test -O "$parent" -o -w "$parent"; then
            fail "$user cannot make $1, and root follows no path below $parent. Make that folder for $user"
        fi
    done
    as_root sh -ec 'umask 022; mkdir -p "$0"; chown -h "$1:" "$0"' "$1" "$user"
}

make_dir() {
    make_folder "$dir"
    as_user touch "$dir/.catamaran-dir"
    as_user chmod 700 "$dir"
}

# unpack FOLDER STAMP: the stamp is written last, and marks a whole copy.
unpack() {
    make_dir
    make_folder "$1"
    as_user bash -euc 'cd "$0"; : >.catamaran-stamp.new
        find . -mindepth 1 -maxdepth 1 ! -name .catamaran-stamp.new -exec rm -rf {} +
        tar -xz --no-same-owner -f -
        echo "$1" >.catamaran-stamp.new; mv .catamaran-stamp.new .catamaran-stamp' "$@"
}

# Each of these takes the stamp and the folder.
install_catamaran() { unpack "$2" "$1"; }

install_java() {
    unpack "$2" "$1"
    java_facts
}

install_nacos() { unpack "$2" "$1"; }

install_plugins() {
    as_user sh -ec 'cd "$1"; echo partial >.catamaran-stamp; tar -xz --no-same-owner -f -; echo "$0" >.catamaran-stamp' "$@"
}

# Saves the running server's real settings, and how to start it again.
settings() {
    local pid environ=''
    if is_in_place; then environ=$dir/nacos1/environ; fi
    pid=$(pids_of nacos1 | head -n 1)
    if [ -n "$pid" ]; then
        save_process "$pid" nacos1
        # a member answers on every interface only if Nacos did
        sockets 0A | awk 'NR == 1 { one = $1 !~ /^0+:/ } END { print (one ? "address" : "all") }' | as_user tee "$dir/listen" >/dev/null
    fi
    as_user env JAVA_HOME="$java" HOME="$dir" CATAMARAN_OLD_ENVIRON="$environ" CATAMARAN_OLD_UNIT="$unit" \
        "$dir/catamaran/bin/catamaran" upgrade settings "$home" \
        ${pid:+--pid "$pid"} ${offline:+--offline} --nacos "$nacos2" --address "$address" --save "$dir/settings.json" "$@"
}

# secret_seed keep|replace: takes the seed from standard input, and prints the one that is saved.
secret_seed() {
    as_user sh -ec 'umask 077; read -r seed
        if [ "$1" = replace ] || [ ! -s "$0" ]; then echo "$seed" | dd of="$0.new" conv=fsync status=none; mv "$0.new" "$0"; fi
        printf seed=; cat "$0"' "$dir/secret-seed" "$1"
}

# Keeps the members' admin token from standard input beside their settings, and prints what is saved.
save_token() {
    as_user sh -ec 'umask 077; dd of="$0.new" conv=fsync status=none; mv "$0.new" "$0"' "$dir/catamaran-admin-token"
    read_token
}

read_token() { as_user sh -c '[ ! -e "$0" ] || sed s/^/token=/ "$0"' "$dir/catamaran-admin-token"; }

# Keeps the line on standard input for a driver that takes the job over; without one, removes it.
save_progress() {
    local json
    json=$(cat)
    [ -n "$json" ] || { as_user rm -f "$dir/progress.json"; return; }
    as_user test -e "$dir/.catamaran-dir" || make_dir
    printf '%s\n' "$json" | as_user sh -ec 'dd of="$0.$$" conv=fsync status=none || { rm -f "$0.$$"; exit 1; }
        mv "$0.$$" "$0"' "$dir/progress.json"
}

read_progress() { as_user sh -c '[ ! -e "$0" ] || sed s/^/progress=/ "$0"' "$dir/progress.json"; }

schema() { catamaran schema "$@" --home "$home"; }

dump_database() {
    as_user mkdir -p "$dir/backup"
    schema dump --out "$dir/backup/database-$(date -u +%Y%m%dT%H%M%SZ).sql"
}

# back_up SERVER: only the operator's own home, and no release that a roll passes.
back_up() {
    local file
    [ "$(old_server "$1")" = nacos1 ] || return 0
    file=$dir/backup/home-$(date -u +%Y%m%dT%H%M%SZ).tar
    settings --json >/dev/null
    as_user mkdir -p "$dir/backup"
    # tar ends with 1 when a file changed while it was read, which a running server's do
    as_user tar -chf "$file" -C "$home" --exclude=data/catamaran-releases --exclude=data/config-data --exclude=data/tenant-config-data \
        conf data || [ $? = 1 ] || { as_user rm -f "$file"; fail "the backup $file cannot be written"; }
}

# prove LEAST-JAVA OPTION REPLAY-OPTION
prove() {
    local runtime
    runtime=$(java_for "$1")
    if is_in_place && [[ $runtime = "$dir"/* ]]; then as_user cp -rfT "$java" "$home/java-17"; fi
    catamaran upgrade prove "$home" --nacos "$nacos2" --address "$address" --java-home "$runtime" \
        --work-dir "$dir/trial" ${2:+"$2"} ${3:+"$3"}
}

# require_replaceable LATER-SERVER: the check may lie days back, and backups have been written since.
require_replaceable() {
    local found
    remove_staged
    if found=$(lacks_room); then fail "$found. Free some space, and go on"; fi
    found=$(kept_folders "$1")
    [ -z "$found" ] || fail "an earlier attempt has left $found, which would replace the current files. Move that away, and go on"
    require_program "$(pids_of nacos1 | sed -n 1p)"
}

# require_program PID: without a unit, a server returns by its saved command line.
require_program() {
    local program
    [[ $unit = none && -n $1 ]] || return 0
    program=$(removed_program "$1")
    [ -z "$program" ] ||
        fail "Nacos runs on $program, which has been removed, so it could not be started again. Link that path to the updated Java, and go on"
}
