#!/bin/sh
# Writes stored.zip with the launcher of a built checkout: write.sh CHECKOUT/catamaran
# ORIGIN.md says how to run it so that nothing of the machine gets into the files.
set -eu
catamaran=$1
zip=$(cd "$(dirname "$0")" && pwd)/stored.zip
mkdir -p /srv/nacos/answers
cd /srv/nacos
journal="--journal /srv/nacos/journal"

call() { # METHOD PATH [curl options]
    method=$1 path=$2
    shift 2
    curl -fsS --noproxy '*' -X "$method" "http://$address$path" "$@"
}
retry() {
    for _ in $(seq 600); do
        "$@" >/dev/null 2>&1 && return
        sleep 0.5
    done
    "$@"
}
start() { # HOME PORT
    home=$1 address=127.0.0.1:$2
    "$catamaran" serve --home "/srv/nacos/$home" --address "$address" \
        --set catamaran.health-checks=off >/dev/null &
    member=$!
    trap 'kill $member 2>/dev/null || true' EXIT
    retry call GET /catamaran/v1/healthz/ready
}
instance() { # METHOD SERVICE IP [more parameters]
    call "$1" "/nacos/v1/ns/instance?ephemeral=false&port=8080&serviceName=$2&ip=$3${4:-}" -G \
        --data-urlencode 'metadata={"note":"a+b 100% & 中文"}'
}
fill() {
    call POST '/nacos/v1/ns/service?serviceName=orders&protectThreshold=0.5&metadata=team%3Dshop'
    instance POST orders 127.1.0.1
    instance POST orders 127.1.0.2 '&clusterName=east&weight=2.5&enabled=false'
    instance POST orders 127.1.0.3
    instance DELETE orders 127.1.0.3
    instance POST stock 127.1.0.4 '&namespaceId=test&groupName=depot'
}
in_phase() {
    call POST /catamaran/v1/phase -H 'Content-Type: application/json' \
        -d "{\"to\":\"$1\",\"reason\":\"stored files\"}" || true
    call GET /catamaran/v1/status | jq -e ".phase == \"$1\""
}
stop() { # keeps the last answers of the member
    sleep 5
    for route in history audit; do
        call GET /catamaran/v1/$route >"answers/$home-$route.json"
    done
    call GET "/catamaran/v1/records?stack=$home" >"answers/$home-records.jsonl"
    kill $member
    wait $member || true
    rm -r "$home/logs" "$home"/data/protocol/raft/*/log/LOG # diagnostics only
}

start jraft 4878
fill
retry in_phase MIRRORING
retry in_phase JRAFT
retry call POST /nacos/v1/core/ops/raft -H 'Content-Type: application/json' \
    -d "{\"command\":\"doSnapshot\",\"value\":\"127.0.0.1:3878\"}"
# these two are in the log only, behind the snapshot
instance POST billing 127.1.0.5
instance DELETE orders 127.1.0.1
stop

"$catamaran" export --from /srv/nacos/jraft --out export.jsonl

start legacy 4868
"$catamaran" migrate --from /srv/nacos/export.jsonl --to "http://$address" $journal
instance POST orders 127.1.0.6
instance DELETE billing 127.1.0.5
stop

"$catamaran" backup /srv/nacos/jraft --to /srv/nacos/backups $journal
cp -a jraft rebuilt
"$catamaran" rebuild plan --map 127.0.0.1:4878=127.0.0.1:4888 /srv/nacos/rebuilt --out plan.json
"$catamaran" rebuild apply plan.json $journal
"$catamaran" jobs export $journal >answers/jobs.jsonl

rm -f "$zip"
jar --create --no-manifest --file "$zip" .
