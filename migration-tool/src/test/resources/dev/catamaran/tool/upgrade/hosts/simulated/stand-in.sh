#!/bin/bash
# Stands in for the program whose name it has. It sends its arguments to StandInPrograms, and runs
# the commands that come back.
exec 18<>/dev/tcp/127.0.0.1/@PORT@ || exit
printf '%s\0' @TOKEN@ $$ "${0##*/}" $# "$@" >&18
IFS= read -rd '' -u 18 commands || exit
eval "$commands"
