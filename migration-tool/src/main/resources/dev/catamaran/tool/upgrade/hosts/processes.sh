# Finds and ends the servers' processes, and saves how they were started.
# shellcheck shell=bash disable=SC2154,SC2016,SC2013

# The Java processes that have all these arguments.
java_pids() {
    local file argument
    for file in $(grep -lszxF -- "$1" /proc/[0-9]*/cmdline); do
        grep -qszE '(^|/)java$' "$file" || continue
        for argument in "${@:2}"; do grep -qszxF -- "$argument" "$file" || continue 2; done
        file=${file#/proc/}
        echo "${file%/cmdline}"
    done
}

# The home of nacos2, or of nacos-VERSION: a release that a roll passes, or else the target.
home_of() {
    if [ "$1" != nacos2 ] && as_user test -d "$dir/$1"; then echo "$dir/$1"; else echo "$nacos2"; fi
}

# Prints this name if an earlier roll has started that server in a home of its own, and else nacos1.
old_server() {
    if as_user test -d "$dir/$1/data"; then echo "$1"; else echo nacos1; fi
}

pids_of() {
    case $1 in
    nacos1 | restarted) java_pids "-Dnacos.home=$home" ;;
    nacos2) java_pids "-Dnacos.home=$nacos2" ;;
    nacos-*) java_pids "-Dnacos.home=$(home_of "$1")" ;;
    catamaran) java_pids dev.catamaran.server.boot.CatamaranServer "$home" ;;
    catamaran-companion) java_pids --companion-home "$dir/companion" ;;
    esac
}

# Counts the node's server processes, of any release.
count_servers() {
    local server pids=''
    for server in nacos1 nacos2 catamaran $(as_user find "$dir" -maxdepth 1 -name 'nacos-[0-9]*' -printf '%f ' 2>/dev/null); do
        pids+=" $(pids_of "$server")"
    done
    echo "servers=$(wc -w <<<"$pids")"
}

is_running() { grep -qsE '^State:\s+[^ZX]' "/proc/$1/status"; }

# Ends the processes of a list, by force after a minute.
end_processes() {
    local pid deadline=$((SECONDS + 60))
    for pid in $1; do as_user kill "$pid" 2>/dev/null || true; done
    for pid in $1; do
        while is_running "$pid"; do
            ((SECONDS < deadline)) || as_user kill -KILL "$pid" || true
            sleep 0.1
        done
    done
}

# Prints the local address and the inode of each socket of this node's port in a TCP state.
sockets() {
    cat /proc/net/tcp /proc/net/tcp6 2>/dev/null |
        awk -v port="$(printf ':%04X$' "$port")" -v state="$1" '$2 ~ port && $4 == state { print $2, $10 }' || true
}

java_major() {
    as_user "$1/bin/java" -version 2>&1 | sed -n 's/.* version "\(1\.\)\{0,1\}\([0-9]*\).*/\2/p' || true
}

# save_pid NAME SERVER, for log_if_ended. A start script may return before its child has become Java.
# A full disk must not fail the start of a server that runs.
save_pid() {
    local pid
    for _ in {1..50}; do pid=$(pids_of "$2" | sed -n 1p); [ -z "$pid" ] || break; sleep 0.2; done
    echo "${pid:-0}" | as_user tee "$dir/$1.pid" >/dev/null || true
}

# save_process PID SERVER: what start_saved needs. The kernel counts in hundredths of a second.
save_process() {
    as_user bash -ec 'umask 077; mkdir -p "$1"; cd "$1"
        for file in cmdline environ limits; do cat "/proc/$0/$file" >"$file"; done
        sed -n "s/^Umask:\s*//p" "/proc/$0/status" >umask; readlink "/proc/$0/cwd" >cwd
        echo $(($(sed -n "s/^btime //p" /proc/stat) + $(cut -d" " -f22 "/proc/$0/stat") / 100)) >started' "$1" "$dir/$2"
}

# The hard limit of open files, from the folder of a running or saved process. Earlier versions saved none.
open_files() {
    as_user awk '/^Max open files/ { n = $5 } END { printf "%d\n", n }' "$1/limits" 2>/dev/null || echo 0
}

# Prints the program of a process if it no longer exists, as after an update of Java.
removed_program() {
    local program
    IFS= read -rd '' program <"/proc/$1/cmdline"
    [[ $program != /* ]] || as_user test -x "$program" || echo "$program"
}

# Sudo would reset a raised limit, so root changes the user itself.
as_user_with_limit() {
    as_root sh -c 'ulimit -n "$0" && exec "$@"' "$1" setpriv --reuid "$(id -u "$user")" --regid "$(id -g "$user")" \
        --groups "$(id -G "$user" | tr ' ' ,)" "${@:2}"
}

# as_server SAVED COMMAND...: with the umask of a saved process, and with its limit of open files if
# the login's is lower. The check has objected if that cannot be raised.
as_server() (
    limit=$(open_files "$dir/$1")
    if ((limit > $(as_user sh -c 'ulimit -Hn'))) && as_user_with_limit "$limit" true 2>/dev/null; then
        # shellcheck disable=SC2317
        as_user() { as_user_with_limit "$limit" "$@"; }
    fi
    with_umask "$@"
)

# The same for a start script, since the operator may have raised the limit in the one that it replaces.
limit_line() {
    local limit
    limit=$(open_files "$dir/nacos1")
    echo "[ \"\$(ulimit -Hn)\" -ge $limit ] || ulimit -n $limit"
}
