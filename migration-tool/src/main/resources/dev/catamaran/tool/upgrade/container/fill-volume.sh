# shellcheck shell=sh
# Fills the data folder from a tar on standard input, whose options are the arguments. What the
# folder held before is moved aside.
set -e
cd /home/nacos/data
if [ -n "$(ls -A)" ]; then
    aside=$(mktemp -d replaced-XXXXXX)
    find . -mindepth 1 -maxdepth 1 ! -name 'replaced-*' ! -name lost+found -exec mv -t "$aside" {} +
fi
tar -x -f - "$@"
sync -f .
