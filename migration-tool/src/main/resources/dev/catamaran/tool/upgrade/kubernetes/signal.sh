# shellcheck shell=sh
# Sends the signal $2 to the processes of the program $1. It needs no more than BusyBox has.
for proc in /proc/[0-9]*; do
    case $(readlink "$proc/exe") in */"$1") kill -s "$2" "${proc##*/}" ;; esac
done
true
