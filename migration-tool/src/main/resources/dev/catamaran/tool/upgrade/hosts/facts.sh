# Looks at a host, and prints lines of KEY=VALUE. Nothing here changes it.
# shellcheck shell=bash disable=SC2154,SC2016,SC2013

describe_process() {
    local parent=$1 name=sh
    # a supervisor may start Nacos through a script
    while [[ $name =~ ^(sh|bash|dash|su|sudo|runuser|.*\.sh)$ ]]; do
        parent=$(awk '/^PPid:/ { print $2 }' "/proc/$parent/status")
        name=$(cat "/proc/$parent/comm" 2>/dev/null) || break
    done
    # whatever has adopted a daemon, whose starter has ended, does not start it again
    [ -e "/proc/$(awk '/^NSpgid:/ { print $2 }' "/proc/$1/status")" ] || name=init
    echo "pid=$1"
    echo "user=$(stat -c %U "/proc/$1")"
    echo "unit=$(unit_of "$1")"
    echo "parent=$name"
    echo "container=$(awk '/^NSpid:/ { print (NF > 2) }' "/proc/$1/status")"
    tr '\0' '\n' <"/proc/$1/cmdline" | sed -n 's/^-Dnacos\.home=/home=/p; s/^-Xmx/heap=/p'
}

discover() {
    local file pid candidates=() inode folder on_path
    for file in $(grep -lsz '^-Dnacos\.home=' /proc/[0-9]*/cmdline); do
        pid=${file#/proc/}
        ! grep -qsz '/target/nacos-server$' "$file" || echo native=1
        grep -qszE '(^|/)java$' "$file" && candidates+=("${pid%/cmdline}")
    done
    inode=$(sockets 0A | awk '{ print $2; exit }')
    for pid in ${candidates[@]+"${candidates[@]}"}; do
        user=$(stat -c %U "/proc/$pid")
        if [ ${#candidates[@]} = 1 ] || as_user ls -l "/proc/$pid/fd" | grep -F "socket:[$inode]" >/dev/null; then
            describe_process "$pid"
            folder=$(getent passwd "$user" | cut -d: -f6) || true
            if as_user test -w "${folder:-/none}/"; then echo "user-home=$folder"; fi
            home=$(tr '\0' '\n' <"/proc/$pid/cmdline" | sed -n 's/^-Dnacos\.home=//p' | tail -n 1)
            if as_user test -w "${home%/*}/" || as_root true 2>/dev/null; then echo beside-home=1; fi
            echo "in-place-obstacle=$(in_place_obstacle "$pid")"
            break
        fi
    done
    on_path=$(readlink -f "$(command -v java)") || true
    # The last line counts. That is the shortest name, since an update removes one with a patch level.
    for folder in "${JAVA_HOME:-}" /usr/lib/jvm/* /usr/java/* /usr/local/j* /opt/j* /opt/java/* \
        /usr/lib64/jvm/* /usr/local/java/* /opt/*jdk* "${on_path%/bin/java}"; do
        # an unset JAVA_HOME would find /bin/java, and its empty name would hide that version
        if [[ -n $folder && -x $folder/bin/java ]] && as_user test -x "$folder/bin/java"; then
            echo "${#folder} java-$(java_major "$folder")=$folder"
        fi
    done | sort -rn | cut -d' ' -f2-
}

# Prints why the Nacos with this process id cannot be replaced in place, if anything.
in_place_obstacle() {
    local file folder own properties
    own=$(unit_of "$1")
    for file in "$SCRIPT" target/nacos-server.jar conf/{application.properties,nacos-logback.xml}; do
        for folder in "$home/${file%/*}" "$(dirname "$(as_user readlink -m "$home/$file")")"; do
            as_user test -w "$folder" || { echo "$user cannot write $folder"; return; }
        done
    done
    if ! as_user grep -qzxF "BASE_DIR=$home" "/proc/$1/environ" ||
        ! grep -qzxF "$home/target/nacos-server.jar" "/proc/$1/cmdline"; then
        echo "Nacos was not started by $home/$SCRIPT from target/nacos-server.jar"
    elif layout=in-place lacks_room; then
        return
    elif ! type flock cmp >/dev/null 2>&1; then
        echo "the host lacks flock or cmp"
    elif [ "$own" != none ]; then
        properties=$(systemctl show -p Type -p PIDFile -p ExecStart "$own")
        [[ $properties =~ Type=(forking|oneshot) && $properties = *startup.sh* && $properties != *PIDFile=/* ]] ||
            echo "the unit $own has a PIDFile, is not of Type=forking, or does not run startup.sh"
    fi
}

# The line of df for a folder, which need not exist yet.
disk_of() {
    as_user sh -c 'p=$0; until [ -e "$p" ]; do p=$(dirname "$p"); done; df -Pm "$p"' "$1" | tail -n 1
}

# RocksDB preallocates its logs, and a copy does not take that space.
size_mb() {
    { as_user du -smL --apparent-size --exclude=catamaran-releases "$1" 2>/dev/null || true; } | awk '{ mb = $1 } END { print mb + 0 }'
}

# Succeeds, and says why, if a disk cannot take all the copies of a replacement and 100 MB.
# A jar of Nacos has up to 250 MB.
lacks_room() {
    if is_in_place; then
        echo "$(size_mb "$home/data") $(disk_of "$home/data")"
        echo "$(size_mb "$home/target") $(disk_of "${dir:-$home}")"
        echo "250 $(disk_of "$home/target")"
    else
        echo "$(size_mb "$home/data") $(disk_of "$nacos2")"
    fi | awk '{ need[$2 $3] += $1; free[$2 $3] = $5; path[$2 $3] = $7 }
        END {
            for (d in need) if (free[d] < need[d] + 100) {
                printf "the disk at %s has %d MB free, and replacing the server needs %d\n", path[d], free[d], need[d] + 100
                exit 0
            }
            exit 1
        }'
}

# The crontabs, boot scripts, monitors and other enabled units that name the home's start script.
starters() {
    local reader=as_user places=(/etc/crontab /etc/cron.d /var/spool/cron /etc/rc.local /etc/rc.d/rc.local
        /etc/monitrc /etc/monit /etc/monit.d)
    local pattern="^[^#]*$home(/|[ ;&\"'])[^#]*startup\.sh"
    if as_root true 2>/dev/null; then reader=as_root; fi
    { $reader grep -rlsE -- "$pattern" "${places[@]/#/${system_root:-}}" "$UNITS"/*.wants/*.service || true; } |
        grep -vF "/${unit%.service}.service" || true
}

# The host's processor and C library, and what the Java of the upgrade file needs if it does not run.
java_facts() {
    local major
    major=$(java_major "$java")
    echo "java=$major"
    echo "processor=$(uname -m)"
    echo "glibc=$({ getconf GNU_LIBC_VERSION || ldd --version; } 2>/dev/null | awk 'NR == 1 { print $NF }')"
    echo "stamp-java=$(as_user cat "$java/.catamaran-stamp" 2>/dev/null)"
    [ -z "$(java_pids "$java/bin/java")" ] || echo java-in-use=1
    if [ -n "$major" ] || ! as_user test -e "$java/bin/java"; then return; fi
    echo "java-processor=$(java_release "$java" OS_ARCH)"
    echo "java-glibc=$(as_user grep -ahoE 'GLIBC_2\.[0-9]+' "$java"/{bin/java,lib/{libjli,libjava,server/libjvm}.so} 2>/dev/null |
        cut -d_ -f2 | sort -V | tail -n 1)"
    echo "java-error=$(as_user "$java/bin/java" -version 2>&1 | tail -n 2 | paste -sd' ')"
}

# java_release FOLDER KEY
java_release() { as_user sed -n "s/^$2=\"\(.*\)\"/\1/p" "$1/release" 2>/dev/null; }

# Prints the folder and version of the running server's Java, if the driver has copied it.
copied_java() {
    local pid program
    for pid in $(pids_of nacos1; pids_of nacos2); do
        IFS= read -rd '' program <"/proc/$pid/cmdline"
        program=${program%/bin/java}
        as_user test -e "$program/.catamaran-stamp" || continue
        echo "copied-java=$program"
        echo "copied-version=$(java_release "$program" JAVA_VERSION)"
    done
}

# facts SERVER...: the names of the later servers
facts() {
    local pid name refusal relations=(-p BoundBy)
    for name in tar gzip setsid awk; do command -v "$name" >/dev/null || echo "missing=$name"; done
    refusal=$(as_user true 2>&1) || { echo "as-user=0"; echo "sudo=$refusal"; return; }
    if refusal=$(as_root true 2>&1); then echo root=1; else echo "sudo=$refusal"; fi
    # in place, all of these start the right server, and only a bound unit stops with Nacos
    if ! is_in_place; then
        echo "starters=$(starters | sort -u | paste -sd' ')"
        relations+=(-p RequiredBy -p WantedBy)
    fi
    if [ "$unit" != none ]; then
        echo "dependents=$(systemctl show "${relations[@]}" "$unit" |
            grep -oE '[^= ]+\.service' | sort -u | paste -sd' ')"
    fi
    for pid in $(pids_of nacos1); do
        describe_process "$pid"
        if is_in_place; then
            echo "in-place-obstacle=$(in_place_obstacle "$pid")"
            echo "foreign-files=$(as_user find -L "$home"/{"$SCRIPT",target/nacos-server.jar,conf/{application.properties,nacos-logback.xml}} \
                ! -user "$user" ! -user root ! -writable 2>/dev/null | paste -sd' ')"
        fi
        if is_in_place || [ "$unit" = none ]; then echo "removed-program=$(removed_program "$pid")"; fi
        if [ "$unit" = none ] && ! as_user_with_limit "$(open_files "/proc/$pid")" true 2>/dev/null; then
            echo "open-files=$(open_files "/proc/$pid")"
            echo "login-open-files=$(as_user sh -c 'ulimit -Hn')"
        fi
        # ls fails for each descriptor that closes meanwhile
        case $(as_user ls -l "/proc/$pid/fd" 2>/dev/null || true) in
        *derby-data/* | */dbex.lck*) echo derby-open=1 ;;
        *.jar*) echo derby-open=0 ;;
        esac
    done
    for name in catamaran catamaran-companion nacos2 "$@"; do
        [ -z "$(pids_of "$name")" ] || echo "runs-$name=1"
        if [ "$unit" != none ] && has_unit "$name$suffix" && ! is_own_unit "$name$suffix"; then
            echo "foreign-unit=$name$suffix"
        fi
    done
    for name in "$@"; do
        echo "stamp-$name=$(as_user cat "$dir/$name/.catamaran-stamp" 2>/dev/null)"
        if as_user test -e "$dir/$name/data"; then echo "data-$name=1"; fi
        echo "kept-$name=$(kept_folders "$name")"
    done
    name=$(as_user sed -n 's/^nacos.console.port *= *\([0-9]*\).*/\1/p' "$home/conf/application.properties" 2>/dev/null | tail -n 1) || true
    [ -z "$(port=${name:-8080} sockets 0A)" ] || echo console-port-taken=1
    if as_user test -d "$home/conf"; then echo home-found=1; fi
    if as_user test -w "$home/data"; then echo home-writable=1; fi
    echo "data-mb=$(as_user du -smL "$home/data" 2>/dev/null | cut -f1)"
    echo "data-filesystem=$(as_user stat -fLc %T "$home/data" 2>/dev/null)"
    echo "free-mb=$(disk_of "$dir" | awk '{ print $4 }')"
    echo "memory-mb=$(awk '/^MemAvailable:/ { print int($2 / 1024) }' /proc/meminfo)"
    echo "connections=$(sockets 01 | wc -l)"
    java_facts
    catamaran_stamp
    echo "stamp-nacos2=$(as_user cat "$nacos2/.catamaran-stamp" 2>/dev/null)"
    echo "dir-files=$(as_user ls -A "$dir" 2>/dev/null | wc -l)"
    if as_user test -e "$dir/.catamaran-dir"; then echo dir-own=1; fi
    echo "nacos2-files=$(as_user ls -A "$nacos2" 2>/dev/null | wc -l)"
    if as_user test -e "$nacos2/data"; then echo nacos2-data=1; fi
    if as_user test -e "$nacos2/.catamaran-stamp.new"; then echo nacos2-unfinished=1; fi
}

ports() { catamaran upgrade ports --json "$@"; }

# saved_release LATER-RELEASE: a check after that release's start has saved its settings instead.
saved_release() {
    local file=$dir/before-$1/settings.json
    as_user test -e "$file" || file=$dir/settings.json
    as_user grep -oE '"version" *: *"[^"]*"' "$file" | sed -nE '1s/.*"([^"]*)"$/release=\1/p'
}
