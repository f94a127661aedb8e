# What the platform "hosts" does on one node. For every action, the driver sends these scripts over ssh,
# after assignments to the variables below, so nothing of them is installed. An action is a function,
# and its own input follows on standard input. Every action can be repeated.
#
#   address port companion   this node, and the companion if there is one
#   home user unit           the old Nacos; the unit is "none" for a bare startup.sh
#   layout                   in-place or separate; only the script of that name is sent
#   mode                     cluster or standalone
#   offline                  not empty if all servers of a cluster stop together
#   java dir nacos2 heap     as in the upgrade file
#   suffix                   tells the units of several nodes on one host apart
#   system_root              where /etc and /var are; only tests set it
#
# A server's name is also that of its unit and its files: nacos1 for the Nacos in the home, nacos2 or
# nacos-RELEASE for a later one, restarted, catamaran for a member, and catamaran-companion.
#
# The scripts must run on CentOS 7: bash 4.2, coreutils 8.22, util-linux 2.23 and systemd 219.
# Scripts for other shells are single-quoted, and paths in /proc have no blanks.
# shellcheck shell=bash disable=SC2154,SC2016,SC2034

set -euo pipefail
cd /
export LC_ALL=C

MARK='# Written by catamaran upgrade.'
SCRIPT=bin/startup.sh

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

# with_umask SAVED COMMAND...: with the umask of a saved process, so that the login's or sudo's does not
# hide data and logs from other programs.
with_umask() {
    as_user sh -c '[ ! -s "$0" ] || umask "$(cat "$0")"; exec "$@"' "$dir/$1/umask" "${@:2}"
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
    local environ=''
    if is_in_place; then environ=$dir/nacos1/environ; fi
    as_user mkdir -p "$dir/tmp"
    with_umask nacos1 env JAVA_HOME="$java" HOME="$dir" CATAMARAN_SETTINGS="$dir/settings.json" \
        CATAMARAN_JAVA_OPTS="-Djava.io.tmpdir=$dir/tmp" CATAMARAN_OLD_ENVIRON="$environ" CATAMARAN_OLD_UNIT="$unit" \
        "$dir/catamaran/bin/catamaran" "$@"
}

catamaran_stamp() {
    echo "stamp-catamaran=$(as_user cat "$dir/catamaran/.catamaran-stamp" 2>/dev/null)"
}

# Which Catamaran the node has, and whether a server uses it.
programs() {
    local name
    catamaran_stamp
    if as_user test -e "$dir/settings.json"; then echo has-settings=1; fi
    for name in catamaran catamaran-companion; do
        [ -z "$(pids_of "$name")" ] || echo "runs-$name=1"
    done
}

# The driver calls this after the last script, so that a text that is cut off does nothing.
main() {
    case $1 in
    discover | facts | ports | log-if-ended | boot | leftovers | way-back | saved-release | secret-file | copied-java) ;;
    save-progress | read-progress | read-token) ;;
    *) await_earlier_action ;;
    esac
    (
        # a server that an action starts must not inherit the lock
        exec 9<&-
        "${1//-/_}" "${@:2}"
    )
}
