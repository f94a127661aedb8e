# shellcheck shell=sh
# Waits up to 5 s until nothing listens on the HTTP port $1 and its raft port.
n=0 ports=$(printf '%04X|%04X' "$1" $(($1 - 1000)))
while cat /proc/net/tcp /proc/net/tcp6 | grep -Eq ":($ports) 0+:0000 0A" && [ $((n += 1)) -le 25 ]; do
    sleep 0.2
done
