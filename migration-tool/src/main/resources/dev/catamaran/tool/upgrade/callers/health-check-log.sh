# shellcheck shell=sh
# Prints the latest changes of health that the running server has made after its own probes.
# It needs no more than BusyBox has. Nacos names the log file, so the output of ls is safe to read.
# shellcheck disable=SC2012
for process in /proc/[0-9]*; do ls -l "$process/fd"; done 2>/dev/null |
  sed -n 's|^[^>]* -> \(/.*/naming-event\.log\)$|\1|p' | sort -u |
  while read -r log; do grep -aF '{POS} {IP-' "$log"; done | tail -n 20000
