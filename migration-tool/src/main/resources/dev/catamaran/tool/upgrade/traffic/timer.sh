# shellcheck shell=bash disable=SC2154
# Sends HTTP requests to a server after a delay, whatever becomes of the driver.
# It needs only bash, and the requests with their token are in no file and no argument.
#
#   action      set, which replaces the earlier timer of this purpose, or status
#   purpose     a word that tells one server's timers apart
#   requests    the whole requests, each followed by a form feed; empty to cancel
#   host port   the server
#   seconds     the delay
set -eu
name=catamaran-timer-$purpose-$host-$port

timers() {
    local file first
    for file in /proc/[0-9]*/cmdline; do
        if { IFS= read -rd '' first <"$file"; } 2>/dev/null && [ "$first" = "$name" ]; then
            echo "${file//[^0-9]/}"
        fi
    done
}

send_later() {
    local request status
    sleep "$seconds"
    while IFS= read -rd $'\f' request; do
        for _ in {1..30}; do
            { printf %s "$request" >&3 && read -rt 5 _ status _ <&3; } 3<>"/dev/tcp/$host/$port" &&
                [ "$status" = 200 ] && break
            sleep 1
        done
    done < <(printf %s "$requests")
}

if [ "$action" = status ]; then
    # connecting shows that this bash has /dev/tcp, and that the address leads to the server
    if [ -n "$(timers)" ] && (: <>"/dev/tcp/$host/$port") 2>/dev/null; then echo running; fi
    exit
fi
earlier=$(timers)
if [ -n "$requests" ]; then
    export requests host port seconds
    # job control gives the timer a process group of its own
    set -m
    (trap '' HUP && exec -a "$name" bash -c "$(declare -f send_later); send_later") >/dev/null 2>&1 &
    for _ in {1..50}; do [[ $(timers) = *$!* ]] && break; sleep 0.02; done
fi
for timer in $earlier; do kill "$timer" 2>/dev/null || true; done
