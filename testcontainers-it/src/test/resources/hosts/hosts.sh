#!/bin/bash
# Three systemd hosts that run a Nacos cluster on MySQL 5.7 or 8, in network namespaces with no
# route out. The hosts are 10.42.0.11 to 10.42.0.13. The operator's namespace, with MySQL, is
# 10.42.0.1. The applications have 10.42.0.2, so that a packet filter can tell them from the driver.
# Needs root, debootstrap, systemd-nspawn, iproute2 and ssh.
#
#   hosts.sh up DIR nacos=ARCHIVE java8=DIR mysql=DIR [OPTION=VALUE]...
#       logins=off|file|option  off (default), on in application.properties, or on only by -D
#       start=unit|script       the Type=forking unit "nacos" (default), or bare startup.sh
#       mode=cluster|standalone a standalone server has only host 1
#       servers=2               a cluster without host 3
#       storage=mysql|derby     beside a cluster on Derby, MySQL runs with an empty database
#       storage=postgresql      Debian's PostgreSQL, with the schema in a plugin's jar
#       plugin=JAR              a jar for the folder plugins; repeatable
#       earlier=ARCHIVE         a Nacos 1.4 that runs in the home first, and gets some records
#       aged=no|yes             yes truncates and reopens the raft logs of a 2.x cluster with a unit
#       hardened=no|yes         yes: Java 8 only, umask 077, a banner, /tmp as noexec, data on a mount,
#                               linked logs, and a unit that requires Nacos's or else a cron watchdog
#       access=keys|passwords|local  passwords: ssh only through a jump host at 10.42.0.14, and sudo with
#                               a password. local: no sshd and no Java 17, and DIR/../driver is at /driver
#       bash=DIR                DIR/bin/bash, such as conda-forge's 4.4, becomes /bin/bash
#       filter=both|iptables    iptables removes nft
#       nginx=no|apart|host     this machine's nginx balances the ports 18848 and 19848, at 10.42.0.3 or on host 1
#       timezone=ZONE           serverTimezone of the database URL (UTC); MySQL itself runs in UTC
#       setting=KEY=VALUE       a further line of application.properties; repeatable
#       java17=DIR              by default the Java on the PATH
#   hosts.sh run DIR COMMAND...     run in the operator's namespace
#   hosts.sh type DIR COMMAND...    the same, with a terminal at which each password is typed once
#   hosts.sh local DIR COMMAND...   run as "nacos" in /driver of host 1
#   hosts.sh app DIR COMMAND...     run in the applications' namespace
#   hosts.sh on DIR N COMMAND...    run as root on host N (1 to 3)
#   hosts.sh net DIR N COMMAND...   run a program of this machine, such as nft, in host N's network
#   hosts.sh sql DIR                run the SQL on standard input in the database "nacos"
#   hosts.sh reboot DIR [N]         shut one host or all down, and boot them again
#   hosts.sh down DIR               end everything, and keep the logs in DIR/logs
#
# DIR/ssh_config logs in as "operator", who may use sudo and has umask 027, also under sudo.
# Nacos belongs to "nacos", in /opt/nacos.
# The Nacos users are "nacos" (admin) and "application", both with the password "test-password".
set -euo pipefail

PACKAGES=systemd,systemd-sysv,dbus,openssh-server,sudo,procps,iproute2,curl,nftables,iptables,cron
# Named after its packages, so that a change of them builds a new one.
ROOTFS=${CATAMARAN_HOSTS_CACHE:-/var/cache/catamaran-hosts}/rootfs-$(echo $PACKAGES | sha256sum | cut -c1-8)
NET=10.42.0
HOSTS="1 2 3"
JUMP=4
JAVA8=/usr/lib/jvm/java-8-openjdk-amd64
JAVA17=/usr/lib/jvm/java-17-openjdk-amd64
readiness=v1/console/health/readiness
PASSWORD_HASH='$2a$04$abcdefghijklmnopqrstuuobFaEJANklW4I6zZpcLRbXjrME4Qa2m'

fail() { echo "hosts.sh: $*" >&2; exit 1; }
usage() { sed -n '2,/^set /s/^# \?//p' "$0" >&2; exit 2; }

# wait_for SECONDS WHAT COMMAND...
wait_for() {
    local until=$((SECONDS + $1)) what=$2
    shift 2
    until "$@" >/dev/null 2>&1; do
        ((SECONDS < until)) || fail "timed out waiting for $what; see $dir/logs after 'down'"
        sleep 1
    done
}

run() { nsenter --net="/run/netns/$name" "$@"; }

# Checks the command line too, because the pid in a stale file may belong to another process now.
own_pid() {
    local pid
    pid=$(cat "$1" 2>/dev/null) && grep -qsaF "$dir/" "/proc/$pid/cmdline" && echo "$pid"
}

init_pid() {
    local nspawn
    nspawn=$(own_pid "$dir/host$1/pid") && pgrep -P "$nspawn" -x systemd
}

on() {
    local pid
    pid=$(init_pid "$1") || { echo "hosts.sh: host $1 of $dir is not up" >&2; return 1; }
    shift
    nsenter --target "$pid" --all env -i PATH=/usr/sbin:/usr/bin LANG=C.UTF-8 "$@"
}

sql() { "$dir/mysql/home/bin/mysql" --no-defaults -uroot -S "/run/$name.sock" "$@"; }

postgres_sql() { PGPASSWORD=$(<"$dir/db-password") run psql -qX -v ON_ERROR_STOP=1 -h $NET.1 -U nacos "$@" postgres; }

# The hierarchies in which systemd tracks its units, under cgroup v1 or v2.
hierarchies() {
    if [ -d /sys/fs/cgroup/systemd ]; then
        ls -d /sys/fs/cgroup/systemd /sys/fs/cgroup/unified 2>/dev/null || true
    else
        echo /sys/fs/cgroup
    fi
}

make_rootfs() {
    mkdir -p "$(dirname "$ROOTFS")"
    (
        flock 9
        [ ! -d "$ROOTFS" ] || exit 0
        rm -rf --one-file-system "$ROOTFS.new"
        debootstrap --variant=minbase --include=$PACKAGES bookworm "$ROOTFS.new" >"$dir/logs/debootstrap.log"
        mv "$ROOTFS.new" "$ROOTFS"
    ) 9>"$ROOTFS.lock"
}

make_network() {
    ip netns add "$name"
    ip -n "$name" link set lo up
    ip -n "$name" link add br0 type bridge
    ip -n "$name" address add $NET.1/24 dev br0
    ip -n "$name" link set br0 up
    for n in $HOSTS; do add_namespace "$n" "$NET.1$n"; done
    add_namespace app $NET.2
}

# add_namespace SUFFIX IP
add_namespace() {
    ip netns add "$name-$1"
    ip -n "$name" link add "host$1" type veth peer name eth0 netns "$name-$1"
    ip -n "$name" link set "host$1" master br0 up
    ip -n "$name-$1" link set lo up
    ip -n "$name-$1" address add "$2/24" dev eth0
    ip -n "$name-$1" link set eth0 up
}

start_mysql() {
    mkdir "$dir/mysql"
    ln -s "$mysql" "$dir/mysql/home"
    local server=("$mysql/bin/mysqld" --no-defaults --user=root --datadir="$dir/mysql/data" --tmpdir="$dir/mysql"
        --log-error="$dir/logs/mysql.log" --performance-schema=OFF --skip-log-bin)
    # a relocated MySQL does not find the texts of its errors by itself
    server+=(--lc-messages-dir="$(dirname "$(find "$mysql/share" -type d -name english -print -quit)")")
    "${server[@]}" --initialize-insecure
    TZ=UTC run setsid -f "${server[@]}" --bind-address=$NET.1 --loose-mysqlx=OFF --skip-name-resolve \
        --socket="/run/$name.sock" --pid-file="$dir/mysql/pid" </dev/null >/dev/null 2>&1
    wait_for 120 MySQL sql -e 'SELECT 1'
    sql <<SQL
CREATE DATABASE nacos CHARACTER SET utf8mb4;
CREATE USER nacos IDENTIFIED BY '$(cat "$dir/db-password")';
GRANT ALL ON nacos.* TO nacos;
SQL
    [ "$storage" = derby ] || sql nacos <<SQL
$(tar -xzOf "$nacos" --wildcards 'nacos/conf/*mysql*.sql')
$(accounts)
SQL
}

accounts() {
    cat <<SQL
DELETE FROM users;
DELETE FROM roles;
INSERT INTO users VALUES ('nacos', '$PASSWORD_HASH', TRUE), ('application', '$PASSWORD_HASH', TRUE);
INSERT INTO roles VALUES ('nacos', 'ROLE_ADMIN'), ('application', 'writers');
INSERT INTO permissions VALUES ('writers', ':*:*', 'rw'), ('writers', 'public:*:*', 'rw');
SQL
}

# PostgreSQL refuses to run as root, so its user must be able to reach DIR.
start_postgresql() {
    local jar programs=(/usr/lib/postgresql/*/bin) home=$dir/postgresql
    install -d -o postgres "$home"
    install -o postgres -m 600 "$dir/db-password" "$home/password"
    runuser -u postgres -- "${programs[0]}/initdb" -N -D "$home/data" -U nacos -E UTF8 -A md5 --pwfile "$home/password"
    echo "host all all $NET.0/24 md5" >>"$home/data/pg_hba.conf"
    run setsid -f runuser -u postgres -- "${programs[0]}/postgres" -D "$home/data" -h $NET.1 -k "$home" -N 200 \
        -c "external_pid_file=$home/pid" </dev/null >"$dir/logs/postgresql.log" 2>&1
    wait_for 120 PostgreSQL postgres_sql -c 'SELECT 1'
    {
        for jar in "${plugins[@]}"; do unzip -p "$jar" schema/nacos-pg.sql 2>/dev/null || true; done
        accounts
    } | postgres_sql
}

make_ssh_config() {
    ssh-keygen -q -t ed25519 -N '' -f "$dir/ssh_key"
    echo "$NET.* $(cat "$ROOTFS/etc/ssh/ssh_host_ed25519_key.pub")" >"$dir/known_hosts"
    cat >"$dir/ssh_config" <<CONFIG
Host $NET.*
    User operator
    IdentityFile "$dir/ssh_key"
    IdentitiesOnly yes
    UserKnownHostsFile "$dir/known_hosts"
    BatchMode yes
CONFIG
    [ "$access" = passwords ] || return 0
    sed -i '/Identit\|BatchMode/d' "$dir/ssh_config"
    printf '%s\n' "Host $NET.* !$NET.1$JUMP" "    ProxyJump $NET.1$JUMP" >>"$dir/ssh_config"
    for n in jump host; do (umask 077 && echo "$n $(tr -d - </proc/sys/kernel/random/uuid) \$'\\%" >"$dir/$n-password"); done
}

# restrict_access N
restrict_access() {
    local root=$dir/host$1/root password=$dir/host-password
    case $access in
    local) rm "$root/usr/sbin/sshd" "$root"/etc/systemd/system/*.wants/ssh.service ;;
    passwords)
        rm "$root/home/operator/.ssh/authorized_keys"
        sed -i 's/NOPASSWD: //; $a Defaults timestamp_timeout=0' "$root/etc/sudoers.d/operator"
        if [ "$1" = $JUMP ]; then
            password=$dir/jump-password
            printf '%s\n' 'PasswordAuthentication no' 'KbdInteractiveAuthentication yes' >"$root/etc/ssh/sshd_config.d/test.conf"
        else
            echo "AllowUsers operator@$NET.1$JUMP" >"$root/etc/ssh/sshd_config.d/test.conf"
        fi
        echo "operator:$(<"$password")" | chroot "$root" chpasswd
        ;;
    esac
}

# The passwords of the jump host and of host 1, and Enter for the five others. A further prompt gets
# the end of the input.
type_passwords() {
    { cat "$dir"/{jump,host}-password; printf '\n\n\n\n\n'; } |
        SHELL=/bin/bash run script -qe -E never -c "exec $(printf '%q ' "$@") </dev/null >&3 2>&4 3>&- 4>&-" /dev/null \
            3>&1 4>&2 >>"$dir/logs/terminal.log"
}

run_on_server() {
    exec nsenter --target "$(init_pid 1)" --all --wdns=/driver setpriv --reuid nacos --regid nacos --init-groups \
        env PATH=/usr/bin HOME=/opt/nacos USER=nacos JAVA_HOME=$JAVA8 XDG_DATA_HOME=/driver "$@"
}

install_system() {
    local n=$1 root=$dir/host$1/root
    mkdir -p "$dir/host$n"/{root,upper,work}
    mount -t overlay overlay \
        -o "lowerdir=$ROOTFS,upperdir=$dir/host$n/upper,workdir=$dir/host$n/work" "$root"
    echo "host$n" >"$root/etc/hostname"
    printf '127.0.0.1 localhost\n%s host%s\n' "$NET.1$n" "$n" >"$root/etc/hosts"
    : >"$root/etc/resolv.conf"
    tr -d - </proc/sys/kernel/random/uuid >"$root/etc/machine-id"
    ln -s $JAVA8/bin/java "$root/usr/bin/java"
    chroot "$root" useradd --create-home --shell /bin/bash --gid users operator
    chroot "$root" useradd --system --home-dir /opt/nacos --shell /usr/sbin/nologin nacos
    install -D -m 644 "$dir/ssh_key.pub" "$root/home/operator/.ssh/authorized_keys"
    echo 'operator ALL=(ALL) NOPASSWD: ALL' >"$root/etc/sudoers.d/operator"
    echo 'Defaults umask=0027' >>"$root/etc/sudoers.d/operator"
    echo 'session optional pam_umask.so umask=0027' >>"$root/etc/pam.d/sshd"
    [ "$filter" = both ] || rm "$root/usr/sbin/nft"
    [ -n "$bash" ] || return 0
    install "$bash/bin/bash" "$root/bin/bash"
    find "$bash" -name 'libreadline.so.*' -exec cp -L {} "$root/usr/lib" \;
    chroot "$root" /bin/bash -c 'echo "/bin/bash is $BASH_VERSION"'
}

# install_nacos N ARCHIVE
install_nacos() {
    local root=$dir/host$1/root
    local conf=$root/opt/nacos/conf
    tar -xzf "$2" -C "$root/opt"
    [ "$mode" = standalone ] || for peer in $HOSTS; do echo "$NET.1$peer:8848"; done >"$conf/cluster.conf"
    # Nacos 1.3 names the database login without an index.
    local index=.0
    grep -q 'db\.user\.0' "$conf/application.properties" || index=
    echo >>"$conf/application.properties"
    [ "$storage" = derby ] || cat >>"$conf/application.properties" <<PROPERTIES
spring.datasource.platform=mysql
$([[ $nacos != *-3.* ]] || echo spring.sql.init.platform=mysql)
db.num=1
db.url.0=jdbc:mysql://$NET.1:3306/nacos?characterEncoding=utf8&connectTimeout=1000&socketTimeout=3000&autoReconnect=true&useUnicode=true&useSSL=false&allowPublicKeyRetrieval=true&serverTimezone=$timezone
db.user$index=nacos
db.password$index=$(cat "$dir/db-password")
PROPERTIES
    [ "$storage" != postgresql ] || sed -i "s/^\(spring.datasource.platform\)=mysql/\1=postgresql/
        s|^db.url.0=.*|db.url.0=jdbc:postgresql://$NET.1/postgres\ndb.pool.config.driverClassName=org.postgresql.Driver|" \
        "$conf/application.properties"
    ((${#plugins[@]} == 0)) || install -D -m 644 -t "$root/opt/nacos/plugins" "${plugins[@]}"
    printf '%s\n' "${settings[@]}" >>"$conf/application.properties"
    if [ "$logins" = file ]; then
        sed -i 's/^\(nacos.core.auth.enabled\)=false/\1=true/' "$conf/application.properties"
    fi
    # from 1.4.5 and 2.2.1 on, logins need these, and the archive has none
    sed -i "s/^\\(nacos.\\(core.auth.plugin\\|plugin.auth\\).nacos.token.secret.key=\\)\\s*$/\\1${secret}/
        s/^\\(nacos.core.auth.server.identity.\\(key\\|value\\)=\\)\\s*$/\\1${identity}/" "$conf/application.properties"
    [ -z "$secret" ] || [[ $nacos = *-3.* ]] || sed -i 's/^#\(nacos.core.auth.default.token.secret.key=\)/\1/' "$conf/application.properties"
    chroot "$root" chown -R nacos:nacos /opt/nacos
    [ "$start" = unit ] || return 0
    cat >"$root/etc/systemd/system/nacos.service" <<UNIT
[Unit]
Description=Nacos
After=network.target

[Service]
Type=forking
User=nacos
Environment=JAVA_HOME=$JAVA8 "JAVA_OPT=$java_opt"
WorkingDirectory=/opt/nacos
ExecStart=/opt/nacos/bin/startup.sh $startup_options
ExecStop=/opt/nacos/bin/shutdown.sh
SuccessExitStatus=143
Restart=always
LimitNOFILE=65536

[Install]
WantedBy=multi-user.target
UNIT
}

harden() {
    local root=$dir/host$1/root
    sed -i s/umask=0027/umask=0077/ "$root/etc/sudoers.d/operator" "$root/etc/pam.d/sshd"
    echo 'Banner /etc/issue.net' >>"$root/etc/ssh/sshd_config"
    sed -i '1i echo Authorized use only' "$root/home/operator/.bashrc"
    mkdir "$dir/host$1/disk" "$root/var/log/nacos"
    chown --reference="$root/opt/nacos" "$dir/host$1/disk" "$root/var/log/nacos"
    ln -s ../../var/log/nacos "$root/opt/nacos/logs"
    printf '%s\n' '[Unit]' Requires=nacos.service After=nacos.service '[Service]' 'ExecStart=/bin/sleep infinity' \
        '[Install]' WantedBy=multi-user.target >"$root/etc/systemd/system/gateway.service"
}

add_watchdog() {
    local root=$dir/host$1/root
    cat >"$root/usr/local/bin/nacos-watchdog" <<SCRIPT
#!/bin/sh
export JAVA_HOME=$JAVA8 JAVA_OPT='$java_opt' JAVA_TOOL_OPTIONS='${CATAMARAN_IT_JAVA_OPTIONS:-}'
cd /opt/nacos
pgrep -f /opt/nacos/target/nacos-server.jar || { bin/startup.sh $startup_options; sleep 1; }
SCRIPT
    chmod 755 "$root/usr/local/bin/nacos-watchdog"
    printf '%s nacos flock -on /opt/nacos /usr/local/bin/nacos-watchdog >/dev/null 2>&1\n' @reboot '* * * * *' >"$root/etc/cron.d/nacos"
}

reboot_hosts() {
    . "$dir/boot-options"
    HOSTS=${1:-$HOSTS}
    for n in $HOSTS; do
        printf 'DefaultEnvironment="JAVA_TOOL_OPTIONS=%s"\n' "${CATAMARAN_IT_JAVA_OPTIONS:-}" >>"$dir/host$n/root/etc/systemd/system.conf"
        kill -RTMIN+4 "$(init_pid "$n")"
    done
    for n in $HOSTS; do
        wait_for 180 "host $n to shut down" eval "! own_pid \"\$dir/host$n/pid\""
        remove_cgroups "$n"
        boot "$n"
    done
}

remove_cgroups() {
    for hierarchy in $(hierarchies); do
        [ ! -d "$hierarchy/$name-$1" ] || find "$hierarchy/$name-$1" -depth -type d -delete
    done
}

boot() {
    local n=$1 binds=(--bind-ro="$java8:$JAVA8")
    [ "$access" != local ] || binds+=(--bind="${dir%/*}/driver:/driver")
    if [ "$hardened" = yes ]; then
        binds+=(--bind="$dir/host$n/disk:/opt/nacos/data" --tmpfs=/tmp:mode=1777,noexec)
    elif [ "$access" != local ]; then
        binds+=(--bind-ro="$java17:$JAVA17")
        # Debian's JDK links to its configuration in /etc.
        for etc in /etc/java-*-openjdk; do
            [ ! -d "$etc" ] || binds+=(--bind-ro="$etc")
        done
    fi
    (
        for hierarchy in $(hierarchies); do
            mkdir -p "$hierarchy/$name-$n"
            echo $BASHPID >"$hierarchy/$name-$n/cgroup.procs"
        done
        echo $BASHPID >"$dir/host$n/pid"
        exec setsid systemd-nspawn --boot --directory="$dir/host$n/root" --machine="$name-$n" \
            --hostname="host$n" --register=no --keep-unit --resolv-conf=off --timezone=off \
            --link-journal=no --console=read-only --network-namespace-path="/run/netns/$name-$n" \
            --capability=CAP_NET_ADMIN "${binds[@]}"
    ) </dev/null >"$dir/logs/host$n-console.log" 2>&1 &
}

# set_java_options N OPTIONS: for the units that host N starts from now on
set_java_options() {
    on "$1" systemctl unset-environment JAVA_TOOL_OPTIONS
    [ -z "$2" ] || on "$1" systemctl set-environment "JAVA_TOOL_OPTIONS=$2"
}

shell_on() { on "$1" sh -c "${*:2}" </dev/null; }

start_nacos() {
    local ssh=(run ssh -n -F "$dir/ssh_config" "$NET.1$1")
    [ "$access" = keys ] || ssh=(shell_on "$1")
    wait_for 120 "host $1" "${ssh[@]}" test -S /run/dbus/system_bus_socket
    set_java_options "$1" "${CATAMARAN_IT_JAVA_OPTIONS:-}"
    # these processes only age the logs, and end before the test begins
    [ "$aged" = no ] || set_java_options "$1" '-XX:TieredStopAtLevel=1 -Xverify:none'
    if [ "$start" = unit ]; then
        "${ssh[@]}" sudo systemctl enable --quiet --now nacos
    else
        "${ssh[@]}" "cd /opt/nacos && sudo -u nacos JAVA_HOME=$JAVA8 JAVA_OPT='$java_opt'" \
            "bin/startup.sh $startup_options >/dev/null 2>&1"
    fi
}

start_servers() {
    for n in $HOSTS; do start_nacos "$n"; done
    for n in $HOSTS; do
        wait_for 600 "Nacos on host $n" \
            run curl -A Catamaran-Test --noproxy '*' -fsm 5 "http://$NET.1$n:8848/nacos/$readiness"
    done
    [ "$mode" = cluster ] || return 0
    # A new cluster is still starting for half a minute. Each server loads another's instances, with
    # their old heartbeat times. And 1.4 changes its raft, while a late server misses writes.
    local home
    for n in $HOSTS; do
        home=$dir/host$n/root/opt/nacos
        wait_for 120 "Nacos on host $n to load the others' instances" \
            grep -qE 'load (snapshot )?data success' "$home"/logs/*-distro.log
        [[ $1 != *-1.* ]] || [ ! -e "$home/conf/1.4.0-ipv6_support-update.sql" ] ||
            wait_for 120 "Nacos on host $n to leave the old raft" \
                grep -q 'close old raft' "$home/logs/naming-raft.log"
    done
}

# Timeouts and retries are nginx's defaults.
start_nginx() {
    local home=$dir/nginx
    [ "$nginx" = apart ] || home=$dir/host1/root/opt/nginx
    mkdir -p "$home/logs"
    cp "$(command -v nginx)" /usr/lib/nginx/modules/ngx_stream_module.so "$home"
    cat >"$home/nginx.conf" <<CONFIG
load_module ngx_stream_module.so;
user www-data;
pid pid;
error_log logs/error.log;
events {}
http {
    access_log off;
    $(printf '%s_temp_path temp; ' client_body proxy fastcgi uwsgi scgi)
    proxy_max_temp_file_size 0;
    upstream nacos { $(printf "server $NET.1%d:8848; " 1 2 3)}
    server { listen 18848; location / { proxy_pass http://nacos; } }
}
stream {
    upstream nacos { $(printf "server $NET.1%d:9848; " 1 2 3)}
    server { listen 19848; proxy_pass nacos; }
}
CONFIG
    if [ "$nginx" = apart ]; then
        add_namespace lb $NET.3
        nsenter --net="/run/netns/$name-lb" "$home/nginx" -p "$home/" -c nginx.conf -e stderr
    else
        wait_for 120 "systemd of host 1" on 1 systemctl is-active dbus.socket
        on 1 systemd-run --unit=nginx --service-type=forking /opt/nginx/nginx -p /opt/nginx/ -c nginx.conf -e stderr
    fi
}

# call METHOD PATH CURL-OPTION...: at host 1, as the admin
call() {
    run curl -A Catamaran-Test --noproxy '*' -fsSm 20 -H "Authorization: Bearer $token" -X "$1" "http://$NET.11:8848/nacos/v1/$2" "${@:3}"
}

log_in() {
    token=$(run curl -A Catamaran-Test --noproxy '*' -fsm 20 "http://$NET.11:8848/nacos/v1/auth/users/login" -d 'username=nacos&password=test-password' |
        sed -E 's/.*"accessToken":"([^"]+)".*/\1/') && [ -n "$token" ]
}

# Writes records to the earlier release, and restarts all servers as the later one on the same home.
grow() {
    wait_for 60 "the admin's login" log_in
    # Nacos 2.0 itself deletes a service that has no instances, so there is no such service here
    wait_for 60 "a first write" call POST ns/service -d 'serviceName=grown&protectThreshold=0.5&metadata=team=b'
    for n in 1 2 3 4 5; do
        call POST ns/instance -d "serviceName=grown&ip=127.22.0.$n&port=8080&weight=$n&ephemeral=false"
        sleep 1
    done
    for n in $HOSTS; do on "$n" systemctl kill --signal=KILL nacos && on "$n" systemctl stop nacos; done
    for n in $HOSTS; do
        rm -r "$dir/host$n/root/opt/nacos/logs"
        install_nacos "$n" "$nacos"
    done
    start_servers "$nacos"
}

# Nacos 2.0 and 2.1 may start on the 1.x store, and then refuse gRPC and write to another raft group.
await_2x_store() {
    [[ $nacos = *-2.[01].* ]] || return 0
    for n in $HOSTS; do wait_for 120 "host $n to use the 2.x store" uses_2x_store "$n"; done
}

uses_2x_store() {
    run curl -A Catamaran-Test --noproxy '*' -fsm 5 -H "Authorization: Bearer $token" "http://$NET.1$1:8848/nacos/v1/ns/upgrade/ops/metrics" |
        grep -E '^upgraded *= true'
}

snapshot() {
    call POST core/ops/raft -H 'Content-Type: application/json' \
        -d "{\"command\":\"doSnapshot\",\"value\":\"$NET.1$1:7848\"}" | grep '"code":200'
}

# Snapshots truncate the raft logs by range deletes, and the restart flushes those to RocksDB's
# files. RocksDB 8.8 miscounts such files of 5.18, and then refuses every write.
age() {
    local round i
    wait_for 60 "the admin's login" log_in
    await_2x_store
    for round in 1 2 3; do
        for i in {1..20}; do
            wait_for 60 "a write" call POST ns/instance -d "serviceName=aged&ip=127.23.$round.$i&port=8080&ephemeral=false"
        done
        wait_for 60 "an edit" call PUT ns/instance -d "serviceName=aged&ip=127.23.$round.1&port=8080&ephemeral=false&weight=2"
        wait_for 60 "an edit" call PUT ns/service -d "serviceName=aged&protectThreshold=0.$round"
        for n in $HOSTS; do wait_for 60 "a snapshot on host $n" snapshot "$n"; done
    done
    # One at a time: Nacos 2.0 falls back to its 1.x store if a peer of unknown version is down.
    for n in $HOSTS; do
        set_java_options "$n" "${CATAMARAN_IT_JAVA_OPTIONS:-}"
        on "$n" systemctl stop --no-block nacos
        # it closes its raft at once, and then waits half a minute for idle thread pools
        sleep 3
        on "$n" systemctl kill --signal=KILL nacos || true
        on "$n" systemctl stop nacos
        on "$n" systemctl start nacos
        wait_for 600 "host $n to know its peers" knows_peers "$n"
    done
    await_2x_store
}

knows_peers() {
    [ "$(run curl -A Catamaran-Test --noproxy '*' -fsm 5 -H "Authorization: Bearer $token" "http://$NET.1$1:8848/nacos/v1/core/cluster/nodes" |
        grep -oE '"version"|"state":"UP"' | wc -l)" = 6 ]
}

up() {
    nacos='' java8='' java17='' mysql='' logins=off start=unit timezone=UTC java_opt='' settings=() plugins=()
    mode=cluster storage=mysql earlier='' aged=no hardened=no bash='' filter=both nginx=no access=keys
    for option in "$@"; do
        case $option in
        nacos=* | earlier=* | java8=* | java17=* | mysql=* | bash=*)
            [ -e "${option#*=}" ] || fail "$option: no such file or folder"
            printf -v "${option%%=*}" %s "$(realpath "${option#*=}")"
            ;;
        logins=off | logins=file | logins=option | start=unit | start=script | timezone=?* | \
            mode=cluster | mode=standalone | storage=mysql | storage=derby | aged=no | aged=yes | hardened=no | hardened=yes)
            printf -v "${option%%=*}" %s "${option#*=}"
            ;;
        storage=postgresql) storage=postgresql ;;
        servers=2) HOSTS="1 2" ;;
        plugin=?*) plugins+=("${option#*=}") ;;
        access=keys | access=passwords | access=local) access=${option#*=} ;;
        filter=both | filter=iptables) filter=${option#*=} ;;
        nginx=no | nginx=apart | nginx=host) nginx=${option#*=} ;;
        setting=?*=*) settings+=("${option#*=}") ;;
        *) fail "unknown option $option; run hosts.sh without arguments for help" ;;
        esac
    done
    [ -f "$nacos" ] || fail "nacos= must name the .tar.gz of a Nacos"
    [ -x "$java8/bin/java" ] && [ -n "$java8" ] || fail "java8= must name a Java home"
    [ -x "$mysql/bin/mysqld" ] && [ -n "$mysql" ] || fail "mysql= must name a folder with bin/mysqld"
    [[ $aged = no || ($nacos = *-2.* && $mode = cluster && $start = unit) ]] ||
        fail "aged=yes needs a cluster of Nacos 2.x with start=unit"
    [ -n "$java17" ] || java17=$(dirname "$(dirname "$(realpath "$(command -v java)")")")
    # Nacos 3.x needs Java 17
    [[ $nacos != *-3.* ]] || java8=$java17 readiness=v3/admin/core/state/readiness
    secret='' identity=''
    if [ "$logins" != off ] && [[ $nacos = *-@([23].*|1.4.[5-9].*) ]]; then
        secret=SecretKey012345678901234567890123456789012345678901234567890123456789 identity=serverIdentity
    fi
    [ "$mode" = cluster ] || HOSTS=1
    startup_options="-m $mode"
    [ "$mode/$storage" != cluster/derby ] || startup_options+=" -p embedded"
    [ "$logins" != option ] || java_opt=-Dnacos.core.auth.enabled=true
    # Nacos itself cannot load RocksDB from such a /tmp
    [ "$hardened" = no ] || java_opt+=" -Djava.io.tmpdir=/var/tmp"
    [ ! -e "/run/netns/$name" ] && [ ! -e "$dir/host1" ] || fail "$dir is up; run 'down' first"

    mkdir -p "$dir/logs"
    rm -f "$dir"/ssh_key{,.pub}
    (umask 077 && tr -d - </proc/sys/kernel/random/uuid >"$dir/db-password")
    make_rootfs
    make_network
    make_ssh_config
    for n in $HOSTS; do
        install_system "$n"
        install_nacos "$n" "${earlier:-$nacos}"
        [ "$hardened" = no ] || harden "$n"
        restrict_access "$n"
        boot "$n"
    done
    [ "$access" != local ] || chown --reference="$dir/host1/root/opt/nacos" "${dir%/*}/driver"
    if [ "$access" = passwords ]; then
        add_namespace $JUMP $NET.1$JUMP
        install_system $JUMP
        restrict_access $JUMP
        hardened=no boot $JUMP
    fi
    declare -p java8 java17 access hardened HOSTS >"$dir/boot-options"
    [ "$mode/$storage" = standalone/derby ] || "start_${storage/derby/mysql}"
    [ "$nginx" = no ] || start_nginx
    start_servers "${earlier:-$nacos}"
    [ -z "$earlier" ] || grow
    [ "$aged" = no ] || age
    [ "$hardened/$start" != yes/unit ] || for n in $HOSTS; do on "$n" systemctl enable --quiet --now gateway; done
    [ "$hardened/$start" != yes/script ] || for n in $HOSTS; do add_watchdog "$n"; done
    [ "$storage" != derby ] || run "$(dirname "$0")/../node/nacos-users.sh" "$NET.11:8848"
    echo "Nacos is up at port 8848 of the hosts $HOSTS; ssh -F $dir/ssh_config"
}

down() {
    local pid
    HOSTS+=" $JUMP"
    for n in $HOSTS; do
        if pid=$(init_pid "$n"); then
            on "$n" journalctl --no-pager -o short-iso-precise >"$dir/logs/host$n-journal.log" || true
            # The end of a PID namespace's first process ends all others in it.
            kill -KILL "$pid"
        fi
    done
    if pid=$(own_pid "$dir/postgresql/pid"); then kill -QUIT "$pid"; fi
    if pid=$(own_pid "$dir/mysql/pid"); then kill -KILL "$pid"; fi
    for n in $HOSTS; do
        wait_for 60 "host $n to end" eval "! own_pid \"\$dir/host$n/pid\""
        if mountpoint -q "$dir/host$n/root"; then
            mkdir -p "$dir/logs/host$n"
            (cd "$dir/host$n/root/opt" && find . -mindepth 2 -maxdepth 3 -name logs \
                -exec cp -rH --parents {} "$dir/logs/host$n" \;)
            umount "$dir/host$n/root"
        fi
        rm -rf --one-file-system "$dir/host$n"
        remove_cgroups "$n"
        [ ! -e "/run/netns/$name-$n" ] || ip netns delete "$name-$n"
    done
    if pid=$(own_pid "$dir/nginx/pid"); then kill "$pid"; fi
    [ ! -e "/run/netns/$name-lb" ] || ip netns delete "$name-lb"
    [ ! -e "/run/netns/$name-app" ] || ip netns delete "$name-app"
    [ ! -e "/run/netns/$name" ] || ip netns delete "$name"
    rm -rf "$dir/mysql" "$dir/postgresql" "/run/$name.sock" "/run/$name.sock.lock"
}

(($# >= 2)) || usage
((EUID == 0)) || fail "run it as root"
verb=$1
dir=$(realpath -m "$2")
name=catamaran-$(echo "$dir" | sha256sum | cut -c1-8)
shift 2
case $verb in
up) up "$@" ;;
run) exec nsenter --net="/run/netns/$name" "$@" ;;
type) type_passwords "$@" ;;
local) run_on_server "$@" ;;
app) exec nsenter --net="/run/netns/$name-app" "$@" ;;
on) on "$@" ;;
net) exec nsenter --net="/run/netns/$name-$1" "${@:2}" ;;
sql) if [ -d "$dir/postgresql" ]; then postgres_sql "${@/#-e/-c}"; else sql "$@" nacos; fi ;;
reboot) reboot_hosts "$@" ;;
down) down ;;
*) usage ;;
esac
