# Written by catamaran upgrade. During a roll, lets this pod's server start only if the pod's data
# is ready for the release $1. A ConfigMap says so for each pod. The driver also creates the file
# /tmp/start, because a mounted ConfigMap follows changes late.
chosen=/etc/catamaran-servers/$HOSTNAME.release

may_start() { [ -f /tmp/start ] || [ ! -e "$chosen" ] || [ "$(cat "$chosen")" = "$1" ]; }

trap 'exit 1' TERM
may_start "$1" && exit
echo "Nacos $1 must not start on this pod's data yet. If no driver runs, resume the upgrade or roll it back."
until may_start "$1"; do sleep 0.1; done
# the driver's command ends with this container
sleep 0.5
