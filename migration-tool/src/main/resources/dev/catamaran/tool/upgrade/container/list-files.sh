# shellcheck shell=sh
# Prints the Nacos process's folder, its working directory, and the time and path of each file of
# its home. It needs no more than BusyBox has.
for proc in /proc/[0-9]*; do
  words=$(tr '\0' '\n' 2>/dev/null <"$proc/cmdline")
  echo "$words" | head -n 1 | grep -q 'java$' || continue
  echo "$words" | grep -q '^-Dnacos.home=' || continue
  echo "$proc"
  readlink "$proc/cwd" || exit
  for entry in /home/nacos/*; do
    case ${entry##*/} in
    data | logs | work) ;;
    *) find -L "$entry" -type f -exec stat -L -c '%Y %n' {} + ;;
    esac
  done
  exit 0
done
[ ! -f /home/nacos/target/aot-manifest.properties ] || echo 'it is a native build' >&2
echo 'no Nacos process runs in the container' >&2
exit 1
