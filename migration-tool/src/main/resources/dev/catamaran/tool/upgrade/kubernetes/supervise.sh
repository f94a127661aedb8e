# Written by catamaran upgrade. Runs this image's server while it is the pod's chosen one, and
# keeps the container alive otherwise. A new pod takes the choice from a ConfigMap; the driver
# overrides it in a file, because a mounted ConfigMap follows changes late.
server=$1 stop_seconds=$2 run=/run/catamaran choices=/etc/catamaran-servers group=

is_chosen() {
    file=$run/choice
    [ -f "$file" ] || file=$choices/$HOSTNAME
    read -r choice start <"$file"
    [ "$choice" = "$server" ]
}

is_alive() { [ -n "$group" ] && kill -0 "-$group" 2>/dev/null; }

stop() {
    is_alive && kill -TERM "-$group"
    left=$((stop_seconds * 5))
    while is_alive; do
        [ $((left -= 1)) -gt 0 ] || kill -KILL "-$group"
        sleep 0.2
    done
    group=
    rm -f "$run/$server.running"
}

# Members cannot lead the raft of Nacos 1.4, and neither can a server that has lost its data. So
# the last such server returns as a member, which the other members then fill.
if [ "$(grep -lx nacos1 "$choices"/*)" = "$choices/$HOSTNAME" ] && grep -qx catamaran "$choices"/* &&
    [ -z "$(ls -A /home/nacos/data)" ] && [ ! -f "$run/choice" ]; then
    echo "the last Nacos 1.x server has lost its data with its pod, so a member starts here"
    echo catamaran >"$run/$server.next" && mv "$run/$server.next" "$run/choice"
fi

trap 'stop; exit 0' TERM
stop
while sleep 0.3; do
    is_chosen || continue
    touch "$run/$server.running"
    if is_chosen; then
        touch "$run/has-data"
        setsid /home/nacos/bin/docker-startup.sh &
        group=$!
        while sleep 0.3 && is_chosen && is_alive; do :; done
    fi
    stop
    if is_chosen; then
        echo "the server has ended by itself (start $start), and starts again in 10 s"
        sleep 10
    fi
done
