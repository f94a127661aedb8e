# shellcheck shell=sh disable=SC2086
# Writes a tar of the data files that are newer than the file $1. That file is missing once the
# container has restarted, and so has lost its data.
set -e
[ -f "$1" ]
cd /home/nacos/data
# some builds of tar refuse an empty list
touch .copied
files=$(find . -type f -newer "$1" ! -path '*config-data/*')
# some builds of BusyBox have a tar without -T, so each line becomes an argument
set -f
IFS='
'
# When a file changes, tar ends with 1. Only GNU tar has then finished the archive.
tar -c -f - $files || { [ $? = 1 ] && tar --version | grep -q 'GNU tar'; }
