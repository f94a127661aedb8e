#!/bin/bash
# login.sh LIMIT COMMAND: stands in for sshd and init. No file can grow beyond LIMIT kilobytes.
#
# Every process of the command inherits descriptor 19, and a server closes it once it runs. So this
# returns only when the host is at rest, and virtual time cannot overtake a starting server.
if [ "$1" = unlimited ]; then
    exec 3>&1
    _=$(exec setsid bash -c "$2" 19>&1 >&3 3>&-)
else
    # the pipes keep the limit from applying to the driver's log
    set -o pipefail
    { (trap '' XFSZ && ulimit -Sf "$1" && exec "$0" unlimited "$2") 2>&1 >&3 | cat >&2; } 3>&1 | cat
fi
