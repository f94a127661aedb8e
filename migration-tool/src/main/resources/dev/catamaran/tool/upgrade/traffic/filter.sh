# shellcheck shell=bash disable=SC2154
# Keeps callers away from one Nacos server, in an nftables table or an iptables chain of its own.
# The rules only ever refuse, and expire by themselves. Prints the program that it used, or "none".
#
#   action    who may call: everyone, peers, http_peers or driver; or probe, which changes nothing
#   port      the HTTP port; gRPC clients use the one 1000 above it, and servers the next
#   driver    the driver's IP address
#   peers     the IP addresses of all servers
#   seconds   the lifetime of the rules
#   pid       a process whose network namespace gets the rules; empty for this one
set -euo pipefail
PATH=$PATH:/usr/sbin:/sbin
name=catamaran_$port grpc=$((port + 1000)) between=$((port + 1001))
iptables=iptables
[[ $driver != *:* ]] || iptables=ip6tables
# behind NAT, the node knows the driver by the source of its ssh connection
[ -n "$pid" ] || { ssh=${SSH_CONNECTION:-} && driver+=" ${ssh%%[ %]*}"; }

privileged() {
    local program
    program=$(command -v "$1") || return
    set -- "$program" "${@:2}"
    [ -z "$pid" ] || set -- nsenter --target "$pid" --net "$@"
    if [ "$EUID" = 0 ]; then "$@"; else sudo -n "$@"; fi
}

nft_source() {
    if [[ $1 = *:* ]]; then echo "ip6 saddr $1"; else echo "ip saddr $1"; fi
}

# Deleting and filling the table is one transaction, so a renewal opens no gap.
nft_rules() {
    local address rule="add rule inet $name input"
    echo "add table inet $name"
    echo "delete table inet $name"
    [ "$action" != everyone ] || return 0
    echo "add table inet $name"
    echo "add set inet $name ports { type inet_service; flags timeout; }"
    echo "add element inet $name ports { $port timeout ${seconds}s, $grpc timeout ${seconds}s }"
    [ "$action" != http_peers ] || echo "add element inet $name ports { $between timeout ${seconds}s }"
    echo "add chain inet $name input { type filter hook input priority -10; }"
    for address in $driver; do echo "$rule $(nft_source "$address") tcp dport @ports return"; done
    echo "$rule iif lo tcp dport $port return"
    [ "$action" != driver ] || echo "$rule tcp dport $port tcp dport @ports reject with tcp reset"
    for address in $peers; do echo "$rule $(nft_source "$address") tcp dport $port return"; done
    echo "$rule tcp dport @ports tcp flags & (syn | ack) == syn reject with tcp reset"
}

in_family() {
    if [[ $1 = *:* ]]; then [ $iptables = ip6tables ]; else [ $iptables = iptables ]; fi
}

iptables_rules() {
    local address reject jump="INPUT -p tcp -m multiport --dports $port,$grpc,$between -j $name"
    reject="-m time --datestop $(date -ud "+$seconds seconds" +%FT%T) -j REJECT --reject-with tcp-reset"
    echo "*filter"
    echo ":$name - [0:0]"
    [[ $(privileged $iptables -w -S INPUT) != *"-j $name"* ]] || echo "-D $jump"
    if [ "$action" = everyone ]; then
        echo "-X $name"
    else
        echo "-I $jump"
        for address in $driver; do ! in_family "$address" || echo "-A $name -s $address -j RETURN"; done
        echo "-A $name -i lo -p tcp --dport $port -j RETURN"
        [ "$action" != driver ] || echo "-A $name -p tcp --dport $port $reject"
        for address in $peers; do
            ! in_family "$address" || echo "-A $name -s $address -p tcp --dport $port -j RETURN"
        done
        [ "$action" = http_peers ] || echo "-A $name -p tcp --dport $between -j RETURN"
        echo "-A $name -p tcp --syn $reject"
    fi
    echo COMMIT
}

if action=probe nft_rules | privileged nft --check -f /dev/stdin 2>/dev/null; then
    program=nftables
    [ "$action" = probe ] || nft_rules | privileged nft -f /dev/stdin
    present=$(privileged nft list tables)
elif rules=$(action=probe iptables_rules 2>/dev/null) &&
    privileged $iptables-restore --noflush --test <<<"$rules" 2>/dev/null; then
    program=iptables
    rules=$(iptables_rules)
    [ "$action" = probe ] || privileged $iptables-restore --noflush <<<"$rules"
    present=$(privileged $iptables -w -S INPUT)
else
    echo none
    exit
fi
case $action in
everyone) [[ $present != *"$name"* ]] ;;
peers | http_peers | driver) [[ $present = *"$name"* ]] ;;
esac || { echo "$program did not take the change of $name" >&2 && exit 1; }
echo $program
