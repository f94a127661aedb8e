# Written by catamaran upgrade. Runs a verb once, however often this pod is replaced, and then
# waits until its results are fetched.
run=/catamaran-upgrade/runs/$CATAMARAN_RUN child=
trap '[ -z "$child" ] || { kill "$child"; wait "$child"; }; exit 143' TERM
in_background() {
    "$@" &
    child=$!
    wait "$child"
}

mkdir -p "$run" || exit
exec 9>/catamaran-upgrade/lock
in_background flock 9
if [ ! -f "$run/exit" ]; then
    if [ -f "$run/out" ]; then
        echo "the driver's pod was lost; this one goes on when its lease has ended"
        in_background sleep "$CATAMARAN_LEASE_SECONDS"
    fi
    in_background catamaran "$@" >"$run/out"
    code=$?
    # a killed driver is resumed by the next pod, once its watchdog has kept operators' edits
    [ $code -lt 128 ] || { in_background sleep 20; exit $code; }
    echo $code >"$run/exit"
fi
echo "catamaran-exit-code $(cat "$run/exit")"
in_background sleep 86400
