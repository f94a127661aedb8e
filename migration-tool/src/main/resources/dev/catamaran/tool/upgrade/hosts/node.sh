# What the platform "hosts" does on one node. The driver sends this text over ssh for every action,
# after assignments to the variables below, so nothing of it is installed. An action's own input
# follows on standard input. Every action can be repeated.
#
#   address port companion   this node, and the companion if there is one
#   home user unit           the old Nacos, called nacos1 below; the unit is "none" for a bare startup.sh
#   layout                   in-place, for which in-place.sh replaces some actions, or separate
#   mode                     cluster or standalone
#   java dir nacos2 heap     as in the upgrade file
#   suffix                   tells the units of several nodes on one host apart
#   system_root              where /etc and /var are; only tests set it
#
# Scripts for other shells are single-quoted, and paths in /proc have no blanks.
# shellcheck shell=bash disable=SC2154,SC2016,SC2013
set -euo pipefail
cd /
export LC_ALL=C

MARK='# Written by catamaran upgrade.'
UNITS=${system_root:-}/etc/systemd/system

fail() { echo "$*" >&2; exit 1; }

is_in_place() { [ "${layout:-}" = in-place ]; }

as_root() {
    if [ "$EUID" = 0 ]; then "$@"; else sudo -n "$@"; fi
}

as_user() {
    if [ "$(id -un)" = "$user" ]; then
        "$@"
    elif [ "$EUID" = 0 ] && command -v runuser >/dev/null; then
        runuser -u "$user" -- "$@"
    else
        sudo -n -u "$user" "$@"
    fi
}

# as_server SAVED COMMAND...: with the umask of a saved process, so that the login's or sudo's does not
# hide data and logs from other programs.
as_server() {
    as_user sh -c '[ ! -s "$0" ] || umask "$(cat "$0")"; exec "$@"' "$dir/$1/umask" "${@:2}"
}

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

# An action goes on after its ssh connection has dropped, and must not run beside its repetition.
await_earlier_action() {
    local lock=${TMPDIR:-/tmp}/catamaran-upgrade-$EUID-${port:-0}
    mkdir -m 700 "$lock" 2>/dev/null || true
    if [ -O "$lock" ] && [ ! -L "$lock" ] && command -v flock >/dev/null; then
        exec 9<"$lock"
        flock -w 600 9 || fail "an earlier command of the driver still runs on this host. End it, and go on"
    fi
}

# RocksDB loads its library from the temporary folder, which a /tmp with noexec would prevent.
catamaran() {
    as_user mkdir -p "$dir/tmp"
    as_server nacos1 env JAVA_HOME="$java" HOME="$dir" CATAMARAN_SETTINGS="$dir/settings.json" \
        CATAMARAN_JAVA_OPTS="-Djava.io.tmpdir=$dir/tmp" \
        "$dir/catamaran/bin/catamaran" "$@"
}

# --- processes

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

# The server of a release that is being left: one that an earlier roll has started, or the old Nacos.
old_server() {
    if as_user test -d "$dir/nacos-$1/data"; then echo "nacos-$1"; else echo nacos1; fi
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

# The unit that runs a process as its own, and not as the child of a login or of rc.local.
unit_of() {
    local name
    name=$(sed -n 's#.*/system\.slice/\(.*/\)\{0,1\}\([^/]*\)\.service$#\2#p' "/proc/$1/cgroup" | tail -n 1)
    if [ -n "$name" ] && systemctl show -p MainPID -p ExecStart "$name" | grep -iE "^MainPID=$1\$|nacos" >/dev/null; then
        echo "$name"
    else
        echo none
    fi
}

# Asks systemd, because the login may be unable to read the unit's file.
has_unit() {
    local state
    state=$(systemctl show -p LoadState "$1") || fail "systemd does not tell whether the unit $1 exists"
    [ "$state" != LoadState=not-found ]
}

# Whether the driver wrote this unit. Earlier versions left its mode to root's umask.
is_own_unit() {
    local text file=$UNITS/$1.service
    [ -e "$file" ] || return 1
    text=$(cat "$file" 2>/dev/null || as_root cat "$file") || fail "$file cannot be read"
    [[ $text = *"$MARK"* ]]
}

# Prints enabled, disabled or another of systemd's words. Its exit code does not tell an error apart.
boot_state() {
    local state
    state=$(as_root systemctl is-enabled "$1") || [ -n "$state" ] || fail "systemd does not tell whether $1 is enabled"
    echo "$state"
}

# disable UNIT: so that a reboot does not bring its server back.
disable() {
    local target state file=$UNITS/${1%.service}.service
    target=$(readlink "$file") || true
    as_root systemctl disable --quiet --no-reload "$1"
    # disable also removes the link through which a unit from another folder is known
    [ -z "$target" ] || as_root ln -sfn "$target" "$file"
    state=$(boot_state "$1")
    [ "$state" != enabled ] || fail "the unit $1 is still enabled"
}

enable_unit() {
    as_root systemctl enable --quiet --no-reload "$1"
    [ "$(boot_state "$1")" = enabled ] || fail "the unit $1 was not enabled"
}

java_major() {
    as_user "$1/bin/java" -version 2>&1 | sed -n 's/.* version "\(1\.\)\{0,1\}\([0-9]*\).*/\2/p' || true
}

# --- looking, as lines of KEY=VALUE

describe_process() {
    local parent=$1 name=sh
    # a supervisor may start Nacos through a script
    while [[ $name =~ ^(sh|bash|dash|su|sudo|runuser|.*\.sh)$ ]]; do
        parent=$(awk '/^PPid:/ { print $2 }' "/proc/$parent/status")
        name=$(cat "/proc/$parent/comm" 2>/dev/null) || break
    done
    echo "pid=$1"
    echo "user=$(stat -c %U "/proc/$1")"
    echo "unit=$(unit_of "$1")"
    echo "parent=$name"
    echo "container=$(awk '/^NSpid:/ { print (NF > 2) }' "/proc/$1/status")"
    tr '\0' '\n' <"/proc/$1/cmdline" | sed -n 's/^-Dnacos\.home=/home=/p; s/^-Xmx/heap=/p'
}

discover() {
    local file pid candidates=() inode folder
    for file in $(grep -lsz '^-Dnacos\.home=' /proc/[0-9]*/cmdline); do
        pid=${file#/proc/}
        grep -qszE '(^|/)java$' "$file" && candidates+=("${pid%/cmdline}")
    done
    inode=$(sockets 0A | awk '{ print $2; exit }')
    for pid in ${candidates[@]+"${candidates[@]}"}; do
        user=$(stat -c %U "/proc/$pid")
        if [ ${#candidates[@]} = 1 ] || as_user ls -l "/proc/$pid/fd" | grep -F "socket:[$inode]" >/dev/null; then
            describe_process "$pid"
            echo "user-home=$(getent passwd "$user" | cut -d: -f6)"
            home=$(tr '\0' '\n' <"/proc/$pid/cmdline" | sed -n 's/^-Dnacos\.home=//p' | tail -n 1)
            if as_user test -w "${home%/*}/" || as_root true 2>/dev/null; then echo beside-home=1; fi
            echo "in-place-obstacle=$(in_place_obstacle "$pid")"
            break
        fi
    done
    # The last line counts. That is the shortest name, since an update removes one with a patch level.
    for folder in "${JAVA_HOME:-}" /usr/lib/jvm/* /usr/java/* /usr/local/j* /opt/j* /opt/java/*; do
        if [ -x "$folder/bin/java" ] && as_user test -x "$folder/bin/java"; then
            echo "${#folder} java-$(java_major "$folder")=$folder"
        fi
    done | sort -rn | cut -d' ' -f2-
}

free_mb() {
    local existing=$1
    until [ -e "$existing" ]; do existing=$(dirname "$existing"); done
    df -Pm "$existing" | awk 'NR == 2 { print $4 }'
}

# The crontabs, boot scripts, monitors and other enabled units that name the home's start script.
starters() {
    local reader=as_user places=(/etc/crontab /etc/cron.d /var/spool/cron /etc/rc.local /etc/rc.d/rc.local
        /etc/monitrc /etc/monit /etc/monit.d)
    local pattern="^[^#]*$home(/|[ ;&\"'])[^#]*startup\.sh"
    if as_root true 2>/dev/null; then reader=as_root; fi
    { $reader grep -rlsE -- "$pattern" "${places[@]/#/${system_root:-}}" "$UNITS"/*.wants/*.service || true; } |
        grep -vF "/${unit%.service}.service" || true
}

# Prints the states of the operator's unit and of those that the driver wrote for this node.
boot() {
    local file name state
    [ "$unit" != none ] || return 0
    for file in "$unit" "$UNITS"/{catamaran,catamaran-companion,nacos2,nacos-[0-9]*}"$suffix".service; do
        name=$(basename "$file" .service)
        if { [ "$file" = "$unit" ] && has_unit "$name"; } || is_own_unit "$name"; then
            state=$(boot_state "$name")
            echo "unit.$name=$state $(systemctl is-active "$name" || true)"
        fi
    done
}

# facts RELEASE...
facts() {
    local pid name refusal relations=(-p BoundBy)
    for name in tar gzip setsid awk; do command -v "$name" >/dev/null || echo "missing=$name"; done
    refusal=$(as_user true 2>&1) || { echo "as-user=0"; echo "sudo=$refusal"; return; }
    if refusal=$(as_root true 2>&1); then echo root=1; else echo "sudo=$refusal"; fi
    # in place, all of these start the right server, and only a bound unit stops with Nacos
    if ! is_in_place; then
        echo "starters=$(starters | sort -u | paste -sd' ')"
        relations+=(-p RequiredBy -p WantedBy)
    fi
    if [ "$unit" != none ]; then
        echo "dependents=$(systemctl show "${relations[@]}" "$unit" |
            grep -oE '[^= ]+\.service' | sort -u | paste -sd' ')"
    fi
    for pid in $(pids_of nacos1); do
        describe_process "$pid"
        if is_in_place; then echo "in-place-obstacle=$(in_place_obstacle "$pid")"; fi
        # ls fails for each descriptor that closes meanwhile
        case $(as_user ls -l "/proc/$pid/fd" 2>/dev/null || true) in
        *derby-data/* | */dbex.lck*) echo derby-open=1 ;;
        *.jar*) echo derby-open=0 ;;
        esac
    done
    for name in catamaran catamaran-companion nacos2 "${@/#/nacos-}"; do
        [ -z "$(pids_of "$name")" ] || echo "runs-$name=1"
        if [ "$unit" != none ] && has_unit "$name$suffix" && ! is_own_unit "$name$suffix"; then
            echo "foreign-unit=$name$suffix"
        fi
    done
    for name in "$@"; do
        echo "stamp-$name=$(as_user cat "$dir/nacos-$name/.catamaran-stamp" 2>/dev/null)"
        if as_user test -e "$dir/nacos-$name/data"; then echo "data-$name=1"; fi
    done
    name=$(as_user sed -n 's/^nacos.console.port *= *\([0-9]*\).*/\1/p' "$home/conf/application.properties" 2>/dev/null | tail -n 1) || true
    [ -z "$(port=${name:-8080} sockets 0A)" ] || echo console-port-taken=1
    if as_user test -d "$home/conf"; then echo home-found=1; fi
    if as_user test -w "$home/data"; then echo home-writable=1; fi
    echo "data-mb=$(as_user du -smL "$home/data" 2>/dev/null | cut -f1)"
    echo "data-filesystem=$(as_user stat -fLc %T "$home/data" 2>/dev/null)"
    echo "free-mb=$(free_mb "$dir")"
    echo "memory-mb=$(awk '/^MemAvailable:/ { print int($2 / 1024) }' /proc/meminfo)"
    echo "connections=$(sockets 01 | wc -l)"
    echo "java=$(java_major "$java")"
    echo "stamp-catamaran=$(as_user cat "$dir/catamaran/.catamaran-stamp" 2>/dev/null)"
    echo "stamp-nacos2=$(as_user cat "$nacos2/.catamaran-stamp" 2>/dev/null)"
    echo "dir-files=$(as_user ls -A "$dir" 2>/dev/null | wc -l)"
    if as_user test -e "$dir/.catamaran-dir"; then echo dir-own=1; fi
    echo "nacos2-files=$(as_user ls -A "$nacos2" 2>/dev/null | wc -l)"
    if as_user test -e "$nacos2/data"; then echo nacos2-data=1; fi
    if as_user test -e "$nacos2/.catamaran-stamp.new"; then echo nacos2-unfinished=1; fi
}

# save_process PID FOLDER: what start_saved needs.
save_process() {
    as_user bash -c 'umask 077; mkdir -p "$1" && cd "$1" &&
        cat "/proc/$0/cmdline" >cmdline && cat "/proc/$0/environ" >environ &&
        sed -n "s/^Umask:\s*//p" "/proc/$0/status" >umask && readlink "/proc/$0/cwd" >cwd' "$@"
}

# Saves the running server's real settings, and how to start it again.
settings() {
    local pid
    pid=$(pids_of nacos1 | head -n 1)
    if [ -n "$pid" ]; then
        save_process "$pid" "$dir/nacos1"
        # a member answers on every interface only if Nacos did
        sockets 0A | awk 'NR == 1 { one = $1 !~ /^0+:/ } END { print (one ? "address" : "all") }' | as_user tee "$dir/listen" >/dev/null
    fi
    as_user env JAVA_HOME="$java" HOME="$dir" "$dir/catamaran/bin/catamaran" upgrade settings "$home" \
        ${pid:+--pid "$pid"} --nacos "$nacos2" --address "$address" --save "$dir/settings.json" "$@"
}

# --- installing

make_dir() {
    make_folder "$dir"
    as_user touch "$dir/.catamaran-dir"
    as_user chmod 700 "$dir"
}

# unpack FOLDER STAMP TAR-OPTION...: the stamp is written last, and marks a whole copy.
unpack() {
    make_dir
    make_folder "$1"
    as_user bash -euc 'cd "$0"; : >.catamaran-stamp.new
        find . -mindepth 1 -maxdepth 1 ! -name .catamaran-stamp.new -exec rm -rf {} +
        tar -x --no-same-owner -f - "${@:2}"
        echo "$1" >.catamaran-stamp.new; mv .catamaran-stamp.new .catamaran-stamp' "$@"
}

# secret_seed keep|replace: takes the seed from standard input, and prints the one that is saved.
secret_seed() {
    as_user sh -ec 'umask 077; read -r seed
        if [ "$1" = replace ] || [ ! -s "$0" ]; then echo "$seed" >"$0.new"; sync "$0.new"; mv "$0.new" "$0"; fi
        printf seed=; cat "$0"' "$dir/secret-seed" "$1"
}

backup_running() {
    local file
    file=$dir/backup/home-$(date -u +%Y%m%dT%H%M%SZ).tar
    settings --json >/dev/null
    as_user mkdir -p "$dir/backup"
    # tar ends with 1 when a file changed while it was read, which a running server's do
    as_user tar -chf "$file" -C "$home" --exclude=data/catamaran-releases --exclude=data/config-data --exclude=data/tenant-config-data \
        conf data || [ $? = 1 ]
}

# Shortens the member's start, and so the gap. It takes half a minute, which no step waits for.
warm_up() {
    as_user test -f "$dir/catamaran/libexec/server/classes.jsa" && return
    as_user env JAVA_HOME="$java" HOME="$dir" setsid bash -c 'nice "$0" warm-up >/dev/null 2>&1 &' \
        "$dir/catamaran/bin/catamaran" </dev/null
}

# --- starting and stopping

# start NAME TYPE COMMAND...: as a unit if Nacos 1.x had one, else as a detached process.
start() {
    local name=$1 type=$2 pid='' nacos
    nacos=$(home_of "$name")
    shift 2
    as_user mkdir -p "$dir/logs" "$dir/tmp"
    as_user rm -f "$dir/$name.pid"
    if [ "$unit" = none ] && [ -n "$(pids_of "$name")" ]; then
        pid=$(pids_of "$name")
    elif [ "$unit" = none ]; then
        as_server nacos1 env JAVA_HOME="$java" CATAMARAN_SETTINGS="$dir/settings.json" \
            CATAMARAN_JAVA_OPTS="-Xmx${heap}m -Djava.io.tmpdir=$dir/tmp" setsid bash -c 'cd "$0"; ulimit -n "$(ulimit -Hn)"
                if [[ $1 = nacos* ]]; then set -a; . "$2/conf/catamaran.env"; cd "$2"; fi
                "${@:3}" </dev/null >>"$0/logs/$1.out" 2>&1 &
                if [[ $1 = nacos* ]]; then wait $!; else echo $! >"$1.pid"; fi' \
            "$dir" "$name" "$nacos" "$@" </dev/null
    else
        write_unit "$name" "$type" "$@"
        as_root systemctl daemon-reload
        as_root systemctl reset-failed "$name$suffix" 2>/dev/null || true
        as_root systemctl start "$name$suffix" || fail "$(server_log "$name")"
        enable_unit "$name$suffix"
        pid=$(systemctl show -p MainPID "$name$suffix" | cut -d= -f2)
    fi
    if [[ $name = nacos* ]]; then
        # startup.sh may return before its child has become Java
        for _ in 1 2 3 4 5; do pid=$(pids_of "$name"); [ -z "$pid" ] || break; sleep 0.2; done
        pid=${pid:-0}
    fi
    [ -z "$pid" ] || echo "$pid" | as_user tee "$dir/$name.pid" >/dev/null
}

write_unit() {
    local name=$1 type=$2 own
    shift 2
    if [[ $name = nacos* ]]; then
        own="WorkingDirectory=$nacos"
        # not EnvironmentFile, which systemd reads as root
        set -- /bin/bash -aec "'. $nacos/conf/catamaran.env && exec $*'"
    else
        own="WorkingDirectory=$dir"$'\n'"RestartPreventExitStatus=2 3"$'\n'
        own+="Environment=CATAMARAN_SETTINGS=$dir/settings.json \"CATAMARAN_JAVA_OPTS=-Xmx${heap}m -Djava.io.tmpdir=$dir/tmp\""
    fi
    as_root tee "$UNITS/$name$suffix.service" >/dev/null <<UNIT
$MARK
[Unit]
Description=$name of the Nacos node $address
Wants=network-online.target
After=network-online.target

[Service]
Type=$type
User=$user
Environment=JAVA_HOME=$java
$own
ExecStart=$*
SuccessExitStatus=143
Restart=on-failure
RestartSec=5
LimitNOFILE=65536

[Install]
WantedBy=multi-user.target
UNIT
    as_root chmod 644 "$UNITS/$name$suffix.service"
}

stop() {
    if is_own_unit "$1$suffix"; then
        disable "$1$suffix"
        as_root systemctl stop "$1$suffix"
    fi
    end_processes "$(pids_of "$1")"
}

# Units that require this one keep running.
stop_unit() {
    as_root systemctl stop --job-mode=ignore-dependencies "$1"
    as_root systemctl reset-failed "$1" 2>/dev/null || true
}

# stop_nacos SERVER UNIT. Nacos closes its port and its raft at once, and then waits half a minute for
# idle thread pools. That would be most of a gap, so it gets two seconds after the port has closed.
stop_nacos() {
    local pids pid state own=$2 deadline=$((SECONDS + 60))
    pids=$(pids_of "$1")
    if [ "$unit" = none ] || ! has_unit "$own"; then
        own=''
        for pid in $pids; do as_user kill "$pid" || true; done
    else
        state=$(boot_state "$own")
        if [ "$1" != restarted ] && [[ $state = enabled* ]]; then
            [ "$1" != nacos1 ] || as_user touch "$dir/nacos1/was-enabled"
            disable "$own"
        fi
        as_root systemctl stop --job-mode=ignore-dependencies --no-block "$own"
    fi
    for pid in $pids; do
        while is_running "$pid" && [ -n "$(sockets 0A)" ] && ((SECONDS < deadline)); do sleep 0.1; done
        for _ in {1..20}; do ! is_running "$pid" || sleep 0.1; done
        ! is_running "$pid" || as_user kill -KILL "$pid" || true
    done
    [ -z "$own" ] || stop_unit "$own"
    end_processes "$pids"
}

stop_server() {
    if [ "$1" = nacos1 ]; then stop_nacos nacos1 "$unit"; else stop_nacos "$1" "$1$suffix"; fi
}

start_server() {
    if [ "$1" = nacos1 ]; then start_nacos1; else start "$1" forking /bin/bash "$(home_of "$1")/bin/startup.sh" -m "$mode"; fi
}

# prepare_new OLD-SERVER NEW-SERVER
prepare_new() {
    local old=$home
    [ "$1" = nacos1 ] || old=$(home_of "$1")
    catamaran upgrade home for-release "$old" --nacos "$(home_of "$2")" --address "$address"
}

start_nacos1() {
    if [ "$unit" != none ] && as_user test -e "$dir/nacos1/was-enabled"; then
        enable_unit "$unit"
    fi
    start_saved nacos1
}

# add_drop_in NAME LINE: overrides the operator's unit, at most until a reboot. Prints the file.
add_drop_in() {
    local file=${system_root:-}/run/systemd/system/${unit%.service}.service.d/catamaran-$1.conf
    printf '[Service]\n%s\n' "$2" | as_root sh -ec 'umask 022; mkdir -p "${0%/*}"; cat >"$0"' "$file" &&
        as_root systemctl daemon-reload && echo "$file"
}

# Without a unit, the saved command line is the only record of the options that a server was given.
# $variable, if set, is a NAME=VALUE for this start alone.
start_saved() {
    local status=0 drop_in
    if [ "$unit" != none ] && [ -n "${variable:-}" ]; then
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

# stop_same RELEASE
stop_same() {
    local server pid
    for server in nacos1 nacos2 "nacos-$1"; do
        pid=$(pids_of "$server" | head -n 1)
        [ -n "$pid" ] || continue
        case $server/$(unit_of "$pid") in
        "nacos1/$unit" | "$server/$server$suffix") ;;
        */none) [ "$unit" = none ] || continue ;;
        *) continue ;;
        esac
        make_dir
        save_process "$pid" "$dir/restarted"
        echo "$server" | as_user tee "$dir/restarted/server" >/dev/null
        pid=found
        break
    done
    [ "$pid" = found ] || [ -z "$(sockets 0A)" ] ||
        fail "the running Nacos has another home or unit than the file says. Write a new file with catamaran upgrade init"
    choose_restarted
    stop_nacos restarted "$unit"
}

start_same() {
    choose_restarted
    start_saved restarted
    save_pid restarted restarted
}

# save_pid NAME SERVER, for log_if_ended. A start script may return before its child has become Java.
save_pid() {
    local pid
    for _ in {1..50}; do pid=$(pids_of "$2" | sed -n 1p); [ -z "$pid" ] || break; sleep 0.2; done
    echo "${pid:-0}" | as_user tee "$dir/$1.pid" >/dev/null
}

# Earlier releases refuse some requests as a matter of course. A request's headers hold the identity.
server_log() {
    local nacos own=$1$suffix
    nacos=$(home_of "$1")
    if [ "$1" = restarted ]; then choose_restarted && nacos=$home own=$unit; fi
    if is_in_place && [ "$1" != catamaran-companion ]; then nacos=$home own=$unit; fi
    {
        if [[ $1 != catamaran* ]]; then
            as_user tail -qn 400 "$nacos"/logs/{nacos.log,start.out,startup.log} |
                grep -E '^Caused by|ERROR' | grep -vF 'RequestHandler Not Found' | awk '!seen[$0]++' | tail -n 8 || true
        fi
        if [ "$unit" = none ] || { is_in_place && [ "$1" = catamaran ]; }; then
            as_user tail -n 12 "$dir/logs/$1.out"
        else
            as_root journalctl --no-pager -o cat -n 12 -u "$own"
        fi
    } 2>/dev/null | cut -c1-500 |
        sed -E 's/(headers=\{)[^}]*/\1***/g; s/((password|secret|token|identity)[[:alnum:]._-]*=)[^ &]+/\1***/Ig' || true
}

# Prints "ended" and the end of the log if the process that was started has ended.
log_if_ended() {
    local pid
    pid=$(as_user cat "$dir/$1.pid")
    is_running "$pid" || { echo ended; server_log "$1"; }
}

act() {
    local action=$1
    shift
    case $action in
    discover) discover ;;
    boot) boot ;;
    leftovers) leftovers ;;
    way-back) way_back "$1" ;;
    remove-leftovers) remove_leftovers "$@" ;;
    facts) facts "$@" ;;
    settings) settings "$@" ;;
    secret-seed) secret_seed "$1" ;;
    schema-check) catamaran schema check --home "$home" --json "$@" ;;
    ports) catamaran upgrade ports --json "$@" ;;
    log-if-ended) log_if_ended "$1" ;;
    install-catamaran) unpack "$dir/catamaran" "$1" ;;
    install-java)
        unpack "$java" "$1"
        as_user "$java/bin/java" -version || fail "the driver's own Java does not run on this $(uname -m) host"
        ;;
    install-nacos2) unpack "$nacos2" "$1" -z --strip-components=1 ;;
    install-nacos-*) unpack "$dir/${action#install-}" "$1" -z --strip-components=1 ;;

    check-node) catamaran --version ;;
    backup-database)
        as_user mkdir -p "$dir/backup"
        catamaran schema dump --home "$home" --out "$dir/backup/database-$(date -u +%Y%m%dT%H%M%SZ).sql"
        ;;
    schema) catamaran schema apply --home "$home" --journal "$dir/journal" "${@:3}" ;;
    start-companion)
        start catamaran-companion simple "$dir/catamaran/bin/catamaran" companion --nacos "$nacos2" \
            --home "$home" --address "$companion" --companion-home "$dir/companion" --start
        ;;
    stop-companion)
        stop catamaran-companion
        as_user rm -f "$dir/catamaran-companion.pid"
        ;;
    prove-nacos2)
        # the Catamaran of a job that an earlier version began compares nothing, and lacks the option
        [[ -z ${3:-} || $(catamaran upgrade prove --help </dev/null) = *"$3"* ]] || set -- "$1" "$2"
        catamaran upgrade prove "$home" --nacos "$nacos2" --address "$address" \
            --java-home "$(if is_in_place; then java_for "$2"; else echo "$java"; fi)" \
            --work-dir "$dir/trial" ${3:+"$3"}
        [ -n "$2" ] || warm_up
        ;;
    backup-running) [ "$(old_server "$1")" != nacos1 ] || backup_running ;;
    stop-nacos1) stop_server nacos1 ;;
    prepare-catamaran)
        # only Nacos 1.3 needs it, and starting a JVM would lengthen the gap
        as_user test -d "$home/data/protocol/raft/naming_persistent_service" ||
            catamaran upgrade home for-catamaran "$home"
        ;;
    start-catamaran)
        start catamaran simple "$dir/catamaran/bin/catamaran" serve --home "$home" --address "$address" \
            --set "catamaran.listen=$(as_user cat "$dir/listen" 2>/dev/null || echo address)" \
            ${companion:+--set "catamaran.config.upstream=http://$companion"}
        ;;
    stop-catamaran) stop catamaran ;;
    prepare-nacos2) catamaran upgrade home for-nacos2 "$home" --nacos "$nacos2" --address "$address" ;;
    start-nacos2) start nacos2 forking /bin/bash "$nacos2/bin/startup.sh" ;;
    stop-nacos2) stop nacos2 ;;
    prepare-return) catamaran upgrade home back-from-nacos2 "$home" --nacos "$nacos2" ;;
    pack-records) catamaran upgrade home pack "$home" ;;
    unpack-records) catamaran upgrade home unpack "$home" ;;
    prepare-nacos1) catamaran upgrade home for-nacos1 "$home" ;;
    start-nacos1) start_nacos1 ;;

    # $1 and $2 are the earlier and the later release, and $3 is a variable for the earlier one
    stop-old) stop_server "$(old_server "$1")" ;;
    prepare-new) prepare_new "$(old_server "$1")" "nacos-$2" ;;
    start-new) start_server "nacos-$2" ;;
    stop-new) stop_server "nacos-$2" ;;
    return-derby) catamaran upgrade home return-derby "$home" --nacos "$nacos2" ;;
    start-old) variable=$3 start_server "$(old_server "$1")" ;;
    stop-same) stop_same "$1" ;;
    start-same) variable=$3 start_same ;;
    *) fail "there is no action $action" ;;
    esac
}

# The driver calls this after the last script, so that a text that is cut off does nothing.
main() {
    case $1 in
    discover | facts | ports | log-if-ended | boot | leftovers | way-back) ;;
    *) await_earlier_action ;;
    esac
    (
        # a server that an action starts must not inherit the lock
        exec 9<&-
        if is_in_place; then act_in_place "$@"; else act "$@"; fi
    )
}
