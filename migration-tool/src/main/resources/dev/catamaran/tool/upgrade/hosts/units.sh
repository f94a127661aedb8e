# Reads and changes systemd units.
# shellcheck shell=bash disable=SC2154,SC2016

UNITS=${system_root:-}/etc/systemd/system

# The unit that runs a process as its own, and not as the child of a login or of rc.local, whose unit
# may take its only daemon for its main process.
unit_of() {
    local name
    name=$(sed -n 's#.*/system\.slice/\(.*/\)\{0,1\}\([^/]*\)\.service$#\2#p' "/proc/$1/cgroup" | tail -n 1)
    if [[ -n $name && $name != rc[-.]local ]] && systemctl show -p MainPID -p ExecStart "$name" | grep -iE "^MainPID=$1\$|nacos" >/dev/null; then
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

# Prints the states of the operator's unit and of those that the driver wrote for this node.
unit_states() {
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

# Units that require this one keep running.
stop_unit() {
    as_root systemctl stop --job-mode=ignore-dependencies "$1"
    as_root systemctl reset-failed "$1" 2>/dev/null || true
}

drop_in_file() { echo "${system_root:-}/run/systemd/system/${unit%.service}.service.d/catamaran-$1.conf"; }

# add_drop_in NAME LINE: overrides the operator's unit, at most until a reboot. Prints the file.
add_drop_in() {
    local file
    file=$(drop_in_file "$1")
    printf '[Service]\n%s\n' "$2" | as_root sh -ec 'umask 022; mkdir -p "${0%/*}"; cat >"$0"' "$file" &&
        as_root systemctl daemon-reload && echo "$file"
}

# write_unit FILE TYPE LINES COMMAND...: with the limits of the operator's unit. The command must begin
# with a shell of the system, because SELinux lets systemd run no file from an arbitrary folder.
write_unit() {
    local limits files
    # systemd 219 prints a number for infinity that it cannot read
    limits=$(systemctl show -p LimitNPROC -p LimitMEMLOCK -p TasksMax "$unit" | sed 's/=18446744073709551615$/=infinity/')
    files=$(open_files "$dir/nacos1")
    as_root sh -ec 'umask 022; mkdir -p "${0%/*}"; cat >"$0.new"; mv "$0.new" "$0"' "$1" <<UNIT
$MARK
[Unit]
Description=$(basename "$1" .service) of the Nacos node $address
Wants=network-online.target
After=network-online.target

[Service]
Type=$2
User=$user
Environment=JAVA_HOME=$java
$3
ExecStart=${*:4}
SuccessExitStatus=143
LimitNOFILE=$((files > 65536 ? files : 65536))
$limits

[Install]
WantedBy=multi-user.target
UNIT
}

# Fails unless systemd can run Catamaran and its Java from such a unit.
try_unit() {
    local name=catamaran-trial$suffix file log=''
    file=${system_root:-}/run/systemd/system/$name.service
    write_unit "$file" oneshot "WorkingDirectory=$dir" /bin/sh "$dir/catamaran/bin/catamaran" --version
    as_root systemctl start "$name" || log="it failed: $(as_root journalctl --no-pager -o cat -n 6 -u "$name" | paste -sd' ' || true)"
    as_root systemctl reset-failed "$name" 2>/dev/null || true
    as_root rm "$file"
    [ -z "$log" ] || fail "$log"
}
