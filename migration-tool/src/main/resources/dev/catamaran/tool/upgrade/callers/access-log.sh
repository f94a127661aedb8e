# shellcheck shell=sh
# Reduces the recent part of a server's access log, or prints "none" and the likely cause.
# It needs no more than BusyBox has.
#
# Arguments: the text of access-log.awk, the context path, and on a host the server's /proc/PID.
# Tomcat names the log files, so the output of ls is safe to read.
# shellcheck disable=SC2012,SC3045
export LC_ALL=C CONTEXT="$2" IN_CONTAINER=''
program=$1
shift 2
[ $# != 0 ] || { IN_CONTAINER=1; set -- /proc/[0-9]*; }

# The log's folder depends on the settings and on where the server was started, so use its open file.
current=$(for process; do ls -l "$process/fd"; done 2>/dev/null | sed -n 's|^[^>]* -> /|/|p' |
  grep -i 'access[^/]*$' | grep -vE '\.jar$|/management_[^/]*$|/data/(tenant-)?config-data/' | head -n 1)
if [ -z "$current" ]; then
  cause=setting
  [ "$(readlink "$1/cwd" 2>/dev/null)" != / ] || cause=root
  [ -z "$IN_CONTAINER" ] || cause=container
  printf 'none\t%s\n' "$cause"
  exit 0
fi
cd "${current%/*}/" || exit
name=${current##*/}
files=$(echo "./$name"; find . -maxdepth 1 -type f -name "${name%%[.0-9]*}*" ! -name "$name" \
  ! -name '*z' ! -name '*.zip' -mtime -7 -exec ls -t {} +)

# recent BYTES: the end of the log across its files, oldest line first. Rotation by truncation leaves NULs.
recent() {
  echo "$files" | {
    left=$1 parts=''
    while [ "$left" -gt 0 ] && read -r file; do
      size=$(stat -c %s "$file") || continue
      parts="$left $file
$parts"
      left=$((left - size))
    done
    printf %s "$parts"
  } | while read -r bytes file; do tail -c "$bytes" "$file"; echo; done | tr -d '\000\r'
}

periodic() { grep -aF "$@" -e /instance/beat -e /instance/list -e /configs/listener -e ' Nacos-Server'; }

window=$((512 * 1024 * 1024))
# BusyBox's tools are several times slower.
grep --version 2>/dev/null | grep -q GNU || window=$((window / 8))
# A damaged file without line ends must not take the server's memory.
ulimit -v 200000 2>/dev/null
# Periodic calls fill most of a log. A short stretch shows them all, which leaves time to look for rare ones.
{
  # The oldest lines tell how far back the log reaches, unless tail cuts them off too.
  { recent "$window" 2>/dev/null | sed 's/^/oldest /; 2q'; recent "$window" | periodic -v; } | tail -c $((window / 32))
  recent $((window / 128)) | periodic
} | awk "$program"
