# shellcheck shell=bash disable=SC2154
# Keeps callers away from a Nacos server, in an nftables table or iptables chains of its own. The rules
# only ever refuse or drop, and expire by themselves. Prints the program that it used, or "none".
#
#   action       who may call: everyone, peers, only_peers, read_only, http_peers, driver, starting or isolated
#                delay drops clients' naming writes, which TCP then sends again
#                proxy keeps this machine's proxies from the server, which may run elsewhere
#                probe changes nothing, and also prints the load balancers and its own rules that it sees
#                count only counts the probes that would pass; counted prints "none" until one has come
#   name         of the table or chain
#   address      the server's IP address in the member list; empty to filter all addresses
#   port         its HTTP port; gRPC clients use the one 1000 above it, and servers the next
#   ports        the HTTP ports of all servers
#   context      the context path
#   driver       the driver's IP address
#   kubelet      in a pod, the address of its node, whose probes must pass; else empty
#   probe_ports  the ports that those probes call, and probe_paths the paths that they get
#   peers        the IP addresses of all servers
#   proxies      a pattern for the names of proxy programs
#   proxy_users  the ids of the users that run proxies here
#   seconds      the lifetime of the rules
#   pid          a process whose network namespace gets the rules; empty for this one
#   entered      set if this shell is in that namespace already
set -euo pipefail
PATH=$PATH:/usr/sbin:/sbin
grpc=$((port + 1000)) between=$((port + 1001))
iptables=iptables
[[ $driver != *:* ]] || iptables=ip6tables
# behind NAT, the node knows the driver by the source of its ssh connection
[ -n "$pid" ] || { ssh=${SSH_CONNECTION:-} && driver+=" ${ssh%%[ %]*}"; }
# empty where NAT leads from the listed address to the server
own_address=''
[[ -n $pid || -z $address || -z $(ip -o address show to "$address" 2>/dev/null) ]] || own_address=$address

privileged() {
    local program
    program=$(command -v "$1") || return
    set -- "$program" "${@:2}"
    [[ -z $pid || -n ${entered:-} ]] || set -- nsenter --target "$pid" --net "$@"
    if [ "$EUID" = 0 ]; then "$@"; else sudo -n "$@"; fi
}

# Depending on the network plugin, the kubelet calls from its node's address or from the pod's gateway.
probe_sources() {
    [ -n "${kubelet:-}" ] || return 0
    echo "$kubelet"
    { ip -4 route show default; ip -6 route show default; } | awk '$2 == "via" { print $3 }'
}

# A single server stays in its Services, and a call through a NodePort has the kubelet's address too.
probe_rules() {
    local one
    [ -z "$address" ] || { rule in return from="$1" && return; }
    for one in $probe_paths; do rule in return from="$1" text="GET $one"; done
    for one in GET POST PUT DELETE; do rule in reject from="$1" port="$port" text="$one /"; done
    for one in $probe_ports; do rule in return from="$1" port="$one"; done
}

# Applications may share the address of the driver or of a server, so writes are told by their text.
read_only_rules() {
    local one
    for one in v1/auth/login v1/auth/users/login v3/auth/user/login v1/core/ v3/admin/core/ops/ v1/ns/raft/ \
        v1/ns/distro/ v1/ns/service/status; do
        rule in return port="$port" text="POST $context/$one"
    done
    rule in return port="$port" text="PUT $context/v1/ns/distro/"
    for one in POST PUT DELETE PATCH; do rule in reject port="$port" text="$one /"; done
    rule in reject port=$grpc
}

fence_rules() {
    local one
    if [ "$action" = isolated ]; then
        # the peers would never hear of a write, and a report would mark this server as up again
        for one in POST PUT DELETE; do rule in reject port="$port" text="$one $context/"; done
        for one in $ports; do
            rule out reject port="$one" text="POST $context/v1/core/cluster/report"
            rule out reject port=$((one + 1001))
        done
        rule in reject port=$between
    fi
    [ "$action" != read_only ] || read_only_rules
    # the clients of a floating address have no other server to try
    [ -z "$own_address" ] || rule in return not-to="$own_address"
    for one in $driver; do rule in return from="$one"; done
    for one in $(probe_sources); do probe_rules "$one"; done
    rule in return loopback port="$port"
    [[ $action = *peers || $action = read_only ]] || rule in reject port="$port"
    for one in $peers; do rule in return from="$one" port="$port"; done
    [[ $action != http_peers && $action != starting ]] || rule in reject port=$between syn
    for one in "$port" $grpc; do
        if [[ $action = *only* ]]; then rule in reject port="$one"; else rule in reject port="$one" syn; fi
    done
}

# drop_writes CHAIN MATCH...
drop_writes() {
    local api method
    # a heartbeat that arrived after a deregistration would make its client register again
    for api in v1 v2; do rule "$1" return "${@:2}" text="PUT $context/$api/ns/instance/beat"; done
    for api in v1 v2 v3/client; do
        for method in POST PUT DELETE; do rule "$1" drop "${@:2}" text="$method $context/$api/ns/"; done
    done
}

# A proxy on a server's host has a peer's address, so its packets are matched by user as they leave.
rules() {
    local one user source
    case $action in
    count)
        for source in $(probe_sources); do
            for one in $probe_ports; do rule in counter from="$source" port="$one" syn; done
        done
        ;;
    delay)
        for one in $driver $peers; do rule in return from="$one"; done
        drop_writes in port="$port"
        for user in $proxy_users; do for one in $ports; do drop_writes out user="$user" port="$one"; done; done
        ;;
    proxy)
        for user in $proxy_users; do
            for one in "$address" ${own_address:+127.0.0.1}; do
                rule out reject user="$user" to="$one" port="$port" syn
                rule out reject user="$user" to="$one" port=$grpc syn
            done
        done
        ;;
    *) fence_rules ;;
    esac
}

# rule in|out return|reject|drop|counter MATCH...
rule() { "${program}_rule" "$@"; }

nftables_rule() {
    local match value family line="add rule inet $name ${1}put tcp dport @ports" text='' words i
    local verdict=${2/reject/reject with tcp reset}
    for match in "${@:3}"; do
        value=${match#*=} family=ip
        [[ $value != *:* ]] || family=ip6
        case $match in
        from=*) line+=" $family saddr $value" ;;
        to=*) line+=" $family daddr $value" ;;
        not-to=*) line+=" $family daddr != $value" ;;
        port=*) line+=" tcp dport $value" ;;
        user=*) line+=" meta skuid $value" ;;
        loopback) line+=" iif lo" ;;
        syn) line+=" tcp flags & (syn | ack) == syn" ;;
        text=*) for ((i = 0; i < ${#value}; i++)); do printf -v text %s%02x "$text" "'${value:i:1}"; done ;;
        esac
    done
    [ -n "$text" ] || { echo "$line $verdict" && return; }
    # Linux before 5.16 cannot address the payload. A TCP header has 5 words, or 8 with timestamps.
    for words in 5 8; do
        match=''
        for ((i = 0; i < ${#text}; i += 16)); do
            value=${text:i:16}
            match+=" @th,$((words * 32 + i * 4)),$((${#value} * 4)) 0x$value"
        done
        echo "$line tcp doff $words$match $verdict"
    done
}

# Deleting and filling the table is one transaction, so a renewal opens no gap.
nftables_script() {
    local one
    echo "add table inet $name"
    echo "delete table inet $name"
    [ "$action" != everyone ] || return 0
    echo "add table inet $name"
    echo "add set inet $name ports { type inet_service; flags timeout; }"
    for one in $ports; do
        printf "add element inet $name ports { %d timeout ${seconds}s }\n" "$one" $((one + 1000)) $((one + 1001))
    done
    for one in input output; do echo "add chain inet $name $one { type filter hook $one priority -10; }"; done
    rules
}

in_family() {
    if [[ $1 = *:* ]]; then [ $iptables = ip6tables ]; else [ $iptables = iptables ]; fi
}

iptables_rule() {
    local match value line="-A $name" verdict=${2^^}
    [ "$1" = in ] || line+=_out
    line+=" -p tcp -m time --datestop $last_second"
    for match in "${@:3}"; do
        value=${match#*=}
        case $match in from=* | to=* | not-to=*) in_family "$value" || return 0 ;; esac
        case $match in
        from=*) line+=" -s $value" ;;
        to=*) line+=" -d $value" ;;
        not-to=*) line+=" ! -d $value" ;;
        port=*) line+=" --dport $value" ;;
        user=*) line+=" -m owner --uid-owner $value" ;;
        loopback) line+=" -i lo" ;;
        syn) line+=" --syn" ;;
        text=*) line+=" -m string --algo kmp --to $((72 + ${#value})) --string \"$value\"" ;;
        esac
    done
    echo "$line -j ${verdict/REJECT/REJECT --reject-with tcp-reset}"
}

iptables_script() {
    local last_second existing
    last_second=$(date -ud "+$((seconds - 1)) seconds" +%FT%T)
    existing=$(privileged $iptables -w -S) || return
    printf '%s\n' '*filter' ":$name - [0:0]" ":${name}_out - [0:0]"
    sed -n "s/^-A\(.* -j $name\(_out\)\?\) *$/-D\1/p" <<<"$existing"
    if [ "$action" = everyone ]; then
        printf '%s\n' "-X $name" "-X ${name}_out"
    else
        echo "-I INPUT -p tcp -m multiport --dports $port,$grpc,$between -j $name"
        echo "-I OUTPUT -p tcp -j ${name}_out"
        rules
    fi
    echo COMMIT
}

# Prints proxy=NAME=USER, without a user if no rule can tell its packets from a server's; manager=NAME
# for a program that moves addresses; floating=ADDRESS for any other address that clients use; and
# second=ADDRESS for any other address of the server's interface, since short connections are rarely seen.
balancers() {
    local process user command processes
    processes=$(ps -eo pid=,ppid=,uid=,comm=)
    # only the workers of a proxy make connections
    awk -v names="^($proxies)$" '$4 ~ names { line[$1] = $1 " " $3 " " $4; parent[$2] }
        END { for (one in line) if (!(one in parent)) print line[one] }' <<<"$processes" |
        while read -r process user command; do
            [[ -z $pid && $user != 0 && $processes != *" $user java"* && /proc/$process/net/dev -ef /proc/$$/net/dev ]] || user=''
            echo "proxy=$command=$user"
        done
    awk '$4 ~ /^(keepalived|pacemakerd|ucarp)$/ { print "manager=" $4 }' <<<"$processes"
    [ -n "$own_address" ] || return 0
    ip -o -4 address show dev "$(ip -o address show to "$own_address" | awk 'NR == 1 { print $2 }')" |
        awk -v own="$own_address" '{ sub(/\/.*/, "", $4); if ($4 != own && $4 !~ /^127\./) print "second=" $4 }'
    ! grep -qsE "^TCP .*:$(printf %04X "$port") " /proc/net/ip_vs || echo floating=IPVS
    ss -tn state connected "( sport = :$port or sport = :$grpc )" |
        awk -v own="$own_address" 'NR > 1 { gsub(/:[0-9]+$|[][]|::ffff:/, "", $4)
            if ($4 != own && $4 !~ /^(127\.|::1$)/) print "floating=" $4 }'
}

if [ "$action" = counted ]; then
    [[ $(privileged nft list table inet "$name") = *'packets '[1-9]* ]] && echo nftables || echo none
    exit
elif program=nftables && action=probe nftables_script | privileged nft --check -f /dev/stdin 2>/dev/null; then
    [ "$action" = probe ] || nftables_script | privileged nft -f /dev/stdin
    present=$(privileged nft list tables)
elif program=iptables && script=$(iptables_script 2>/dev/null) &&
    { [ "$action" != probe ] || privileged $iptables-restore --noflush --test <<<"$script" 2>/dev/null; }; then
    # old releases cannot wait for another change of the rules, such as a renewal
    [ "$action" = probe ] || privileged $iptables-restore --noflush <<<"$script" ||
        privileged $iptables-restore --noflush <<<"$(iptables_script)"
    present=$(privileged $iptables -w -S INPUT)
else
    echo none
    exit
fi
case $action in
probe) program+=" $(balancers 2>/dev/null | sort -u | tr '\n' ' ' || true)"
    ! grep -qE "\b$name(_delay|_to[0-9]+)?\b" <<<"$present" || program+=' rules=present' ;;
everyone) ! grep -qw "$name" <<<"$present" ;;
*) grep -qw "$name" <<<"$present" ;;
esac || { echo "$program did not take the change of $name" >&2 && exit 1; }
echo "$program"
