# The layout "separate": each later Nacos has a home of its own, and each server a unit of its own.
# A start takes the server's name and a variable, and a stop takes the name.
# shellcheck shell=bash disable=SC2154,SC2016

start_catamaran() {
    member_command
    start_own catamaran "${words[@]}"
}

start_trial_member() {
    member_command
    unit=none start_own catamaran "$@" "${words[@]}"
}

stop_catamaran() { stop_own catamaran; }

start_new() { start_own "$1" /bin/bash "$(home_of "$1")/$SCRIPT" -m "$mode"; }

stop_new() { stop_nacos "$1" "$1$suffix"; }

start_old() {
    [ "$(old_server "$1")" = nacos1 ] || { start_new "$1"; return; }
    if [ "$unit" != none ] && as_user test -e "$dir/nacos1/was-enabled"; then enable_unit "$unit"; fi
    start_saved nacos1 "$2"
}

stop_old() {
    if [ "$(old_server "$1")" = nacos1 ]; then stop_nacos nacos1 "$unit"; else stop_new "$1"; fi
}

# copy_home EARLIER-SERVER LATER-SERVER [OPTION...]
copy_home() {
    [ "$(old_server "$1")" = nacos1 ] || home=$dir/$1
    catamaran upgrade home for-release "$home" --nacos "$(home_of "$2")" --address "$address" "${@:3}"
}

java_for() { echo "$java"; }

boot() { unit_states; }

# The old home is the way back, so nothing is kept that a later attempt could mistake for its own.
kept_folders() { :; }

way_back() {
    [ "$unit" != none ] || require_kept "$dir/nacos1"
}
