# Replaces a release's files in the home, and puts them back. in_home runs the other functions there,
# as the servers' user.
# shellcheck shell=bash disable=SC2154,SC2016,SC2094

PARKED=bin/startup-nacos.sh

# A copy that has filled the disk is removed, so that the undo has room.
in_home() {
    as_user bash -euc "$(declare -f write_synced staged_copy copy_attributes replace_file "$1"; declare -p dir SCRIPT PARKED)"'
        cd "$0"; unfinished=("$SCRIPT.new"); trap "rm -rf \"\${unfinished[@]}\"" EXIT; "$@"' "$home" "$@"
}

# Before coreutils 8.24, sync ignores its arguments and flushes every file system.
write_synced() { (umask 077 && dd of="$1" bs=1M conv=fsync status=none); }

# The mode, and as far as the user may, the owner, group, ACL and SELinux label.
copy_attributes() { cp -L --attributes-only --preserve=all "$1" "$2"; }

staged_copy() { echo "$dir/tmp/staged-$(stat -Lc %d-%i "$1")"; }

# Copies large files ahead of time, for replace_file. It does without them if there is no room.
stage_files() {
    local file
    for file in "$@"; do write_synced "$(staged_copy "$file")" <"$file" || rm -f "$(staged_copy "$file")"; done
}

remove_staged() { as_user sh -c 'rm -f "$0"/tmp/staged-*' "$dir"; }

# replace_file FROM TO: a link stays a link. Nothing starts from these files meanwhile, so another
# user's file is overwritten, which keeps its owner.
replace_file() {
    local to exposes='' rest=$1
    if cmp -s "$1" "$2"; then return; fi
    to=$(readlink -f "$2")
    if [[ $1 = *.properties && -e $to ]] && grep -q '^# catamaran: a secret was added' "$1"; then
        exposes=$(find "$to" -perm -o=r)
    fi
    if [[ -w $to && ! -O $to && -z $exposes ]]; then
        write_synced "$to" <"$1"
        cmp "$1" "$to"
        return
    fi
    unfinished+=("$to.new")
    rm -f "$to.new"
    if cmp -s "$1" "$(staged_copy "$1")"; then
        mv "$(staged_copy "$1")" "$to.new"
        rest=/dev/null
    else
        write_synced "$to.new" </dev/null
    fi
    # It gets the attributes while it holds no secret, and may then be read-only.
    {
        if [ -e "$to" ]; then copy_attributes "$to" "$to.new"; else chmod --reference="$1" "$to.new"; fi
        [ -z "$exposes" ] || chmod o= "$to.new"
        dd if="$rest" bs=1M conv=fsync status=none
    } >>"$to.new"
    touch -r "$1" "$to.new"
    cmp "$1" "$to.new"
    mv -f "$to.new" "$to"
}

# Prints the permissions of the settings file, if it has gained a secret.
secret_file() {
    as_user sh -c 'grep -q "^# catamaran: a secret was added" "$0" || exit $(($? - 1))
        printf permissions=; ls -lL "$0"' "$home/conf/application.properties"
}

# A hard link keeps all attributes of Nacos's own script.
park_script() {
    rm -f "$PARKED"
    ln -P "$SCRIPT" "$PARKED" 2>/dev/null || replace_file "$SCRIPT" "$PARKED"
}

# Replaces the start script, and not the target of its link, with standard input.
replace_script() {
    rm -f "$SCRIPT.new"
    write_synced "$SCRIPT.new"
    copy_attributes "$SCRIPT" "$SCRIPT.new"
    mv -f "$SCRIPT.new" "$SCRIPT"
}

# copy_release FROM KEPT: the folder with the old files gets its name only when it has them all.
copy_release() {
    local file files=("$PARKED" target/nacos-server.jar)
    for file in "$1"/conf/*; do
        case $file in
        *.dist | */cluster.conf) ;;
        # the console's announcements are the operator's texts
        *.conf) [ -e "conf/${file##*/}" ] || files+=("conf/${file##*/}") ;;
        *) files+=("conf/${file##*/}") ;;
        esac
    done
    for file in "$1"/plugins/{,health/,cmdb/,selector/}*.jar; do
        [ -f "$file" ] || continue
        file=${file#"$1"/}
        mkdir -p "${file%/*}"
        files+=("$file")
    done
    [ ! -f "$1/replaced-plugins" ] || mapfile -t -O ${#files[@]} files <"$1/replaced-plugins"
    if [ ! -d "$2" ]; then
        rm -rf "$2.new"
        unfinished+=("$2.new")
        mkdir -p "$2.new"/{bin,conf,target,plugins/{health,cmdb,selector}}
        printf '%s\n' "${files[@]}" | write_synced "$2.new/files"
        for file in "${files[@]}"; do [ ! -e "$file" ] || replace_file "$file" "$2.new/$file"; done
        # a later check would read the next server in their place
        cp -rp "$dir"/{nacos1,settings.json,listen} "$2.new"
        mv "$2.new" "$2"
    fi
    for file in "${files[@]}"; do
        if [[ $file = plugins/* && ! -e $1/$file ]]; then rm -f "$file"; else replace_file "$1/$file" "$file"; fi
    done
}

# restore_files KEPT: the later release's settings are saved, since the operator may have edited them.
restore_files() {
    local file jar=target/nacos-server.jar
    rm -rf "$1.new"
    [ -d "$1" ] || return 0
    rm -f "$dir"/tmp/staged-*
    # The later jar is only a copy, and emptying it makes room on a full disk.
    while read -r file; do rm -f "$(readlink -f "$file").new"; done <"$1/files"
    if [[ -s $1/$jar && -w $jar ]] && ! cmp -s "$1/$jar" $jar; then : >$jar; fi
    if ! cmp -s {"$1",.}/conf/application.properties; then
        mkdir -p "$dir/backup"
        cp --backup=numbered conf/application.properties "$dir/backup/undone.properties"
    fi
    while read -r file; do
        if [ -e "$1/$file" ]; then replace_file "$1/$file" "$file"; else rm -f "$file"; fi
        [ ! -O "$file" ] || chmod --reference="$1/$file" "$file"
    done <"$1/files"
    cp -rp "$1"/{nacos1,settings.json,listen} "$dir"
    mv -T "$1" "$1.new"
    rm -rf "$1.new"
}
