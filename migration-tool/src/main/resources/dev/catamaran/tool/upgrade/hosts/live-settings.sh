# Finds the server of a host for the scripts in settings/, and removes the warm-up after an upgrade.
# shellcheck shell=bash disable=SC2154,SC2016

# beside_server FUNCTION ARGUMENT...: runs the function in the server's home, and passes the server's
# process ID first. The function prints result= and a name of SettingsControl.Result.
beside_server() {
    local folder pid
    for folder in "$home" "$nacos2" $(as_user find "$dir" -maxdepth 1 -name 'nacos-[0-9]*' 2>/dev/null); do
        pid=$(java_pids "-Dnacos.home=$folder" | sed -n 1p)
        [ -z "$pid" ] || break
    done
    [ -n "$pid" ] || folder=$home
    as_user bash -euc "$(declare -f processes_named remove_temporary_line reload_with change_live find_temporary \
        setting_of request_reload reload_after_announcements switch_reloader block_old_releases probe_edit edit_settings \
        read_settings pause_authentication)"'
        cd "$0"; "$@"' "$folder" "$1" "${pid:-0}" "${@:2}"
}

# Reverts the lines that PropertiesEditor has marked with the warm-up's reason.
remove_warmup() {
    if is_in_place; then in_home revert_warmup; fi
}

revert_warmup() {
    local file=conf/application.properties copy=$dir/tmp/application.properties
    local mark='^# catamaran: a starting server lists no instances' key='nacos\.naming\.data\.warmup'
    grep -q "$mark" $file || return 0
    [ -O $file ] || { echo "$PWD/$file belongs to another user" >&2; exit 1; }
    unfinished+=("$copy")
    mkdir -p "$dir/tmp"
    set -o pipefail
    LC_ALL=C sed -E "/$mark/ { N; /\n#/ N; /\n$key=true\r?\$/ { /\n#/! d; s/^[^\n]*\n#([^\n]*)\n.*/\1/; }; }" $file | write_synced "$copy"
    touch -r $file "$copy"
    replace_file "$copy" $file
}
