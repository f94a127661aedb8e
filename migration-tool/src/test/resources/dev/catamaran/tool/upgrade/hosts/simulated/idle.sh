# The life of a stand-in server. It ends when the test closes the connection of stand-in.sh.
# shellcheck shell=bash

# Only a member on trial ends on a full disk, since its script would wait for this line in real time.
echo catamaran ready || [[ $* != */trial/* ]] || exit
exec 19>&-
read -ru 18
