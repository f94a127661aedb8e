# shellcheck shell=sh
# Writes a tar of the data files that are newer than the file $1. That file is missing once the
# container has restarted, and so has lost its data.
set -e
[ -f "$1" ]
cd /home/nacos/data
# some builds of tar refuse an empty list
touch .copied
find . -type f -newer "$1" ! -path '*config-data/*' >/tmp/catamaran-changes
# tar ends with 1 when a file changed while it was read
tar -c -f - -T /tmp/catamaran-changes || [ $? = 1 ]
