# shellcheck shell=sh disable=SC2010
# Waits up to 5 s until nothing listens on the HTTP port $1, and no process has a raft log open.
# The raft port tells nothing, because Nacos leaves it open until its process ends.
n=0 port=$(printf %04X "$1")
while { cat /proc/net/tcp /proc/net/tcp6 | grep -q ":$port 0*:0000 0A" ||
    ls -l /proc/[0-9]*/fd 2>/dev/null | grep -q /protocol/raft/; } && [ $((n += 1)) -le 25 ]; do
    sleep 0.2
done
