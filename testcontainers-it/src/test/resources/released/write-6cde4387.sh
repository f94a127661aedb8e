#!/bin/sh
# Writes stored-6cde4387.zip: write-6cde4387.sh CHECKOUT/catamaran nacos-server-2.5.1.tar.gz
# ORIGIN.md says how to run it so that nothing of the machine gets into the files.
set -eu
catamaran=$1 nacos=$2
zip=$(cd "$(dirname "$0")" && pwd)/stored-6cde4387.zip
mkdir -p /srv/nacos/logins/conf /srv/nacos/answers /srv/upstream
cd /srv/nacos
url='jdbc:mysql://127.0.0.1:3306/nacos?characterEncoding=utf8&useSSL=false&serverTimezone=UTC'
export CATAMARAN_DB_USER=nacos CATAMARAN_DB_PASSWORD=test-password CATAMARAN_FROM_PASSWORD=test-password
hash='$2a$04$abcdefghijklmnopqrstuuobFaEJANklW4I6zZpcLRbXjrME4Qa2m'
upstream=http://127.0.0.1:8848/nacos member=http://127.0.0.1:4858
started=
trap 'kill $started 2>/dev/null || true' EXIT

call() { curl -fsS --noproxy '*' "$@"; }
retry() {
    for _ in $(seq 600); do
        "$@" >/dev/null 2>&1 && return
        sleep 0.5
    done
    "$@"
}
sql() { mariadb --no-defaults -S /srv/socket "$@"; }
login() {
    retry call $upstream/v1/auth/users/login -d "username=$1&password=test-password" -o /srv/login
    jq -jr .accessToken /srv/login
}
publish() { # DATA-ID CONTENT [curl options]
    id=$1 content=$2
    shift 2
    call "$upstream/v1/cs/configs?accessToken=$admin" -d "dataId=$id&group=SHOP&type=yaml" \
        --data-urlencode "content=$content" "$@"
}

mariadb-install-db --no-defaults --user=root --datadir=/srv/database --skip-test-db >/dev/null
TZ=UTC mariadbd --no-defaults --user=root --datadir=/srv/database --socket=/srv/socket \
    --bind-address=127.0.0.1 --skip-name-resolve 2>/dev/null &
started=$!
retry sql -e 'CREATE DATABASE nacos CHARACTER SET utf8mb4'
sql -e "GRANT ALL ON nacos.* TO nacos@'127.0.0.1' IDENTIFIED BY 'test-password'"
"$catamaran" schema apply --url "$url" --create --to 1.4.8 --journal /srv/journal
"$catamaran" schema apply --url "$url" --to 2.5.1 --journal /srv/journal
sql nacos <<SQL
INSERT INTO users VALUES ('nacos', '$hash', TRUE), ('reader', '$hash', TRUE), ('writer', '$hash', TRUE);
INSERT INTO roles VALUES ('nacos', 'ROLE_ADMIN'), ('reader', 'readers'), ('writer', 'writers');
INSERT INTO permissions VALUES ('readers', ':*:*', 'r'), ('writers', ':*:*', 'rw');
SQL

# the tokens last 68 years, so that a member without an upstream can still be called with them
cat >logins/conf/application.properties <<PROPERTIES
nacos.core.auth.enabled=true
nacos.core.auth.system.type=nacos
nacos.core.auth.server.identity.key=test-identity
nacos.core.auth.server.identity.value=test-identity
nacos.core.auth.plugin.nacos.token.secret.key=$(printf 'a secret for the stored files alone' | base64)
nacos.core.auth.plugin.nacos.token.expire.seconds=2147483647
PROPERTIES
tar -xzf "$nacos" -C /srv/upstream --strip-components=1
{
    printf '\nspring.sql.init.platform=mysql\ndb.num=1\ndb.url.0=%s\n' "$url"
    printf 'db.user.0=nacos\ndb.password.0=test-password\nnacos.inetutils.ip-address=127.0.0.1\n'
    cat logins/conf/application.properties
} >>/srv/upstream/conf/application.properties
/srv/upstream/bin/startup.sh -m standalone >/dev/null
started="$started $(retry pgrep -f nacos.home=/srv/upstream && pgrep -f nacos.home=/srv/upstream)"
retry call $upstream/v1/console/health/readiness
admin=$(login nacos)
login reader >answers/reader.token
login writer >answers/writer.token

call "$upstream/v1/console/namespaces?accessToken=$admin" -d 'customNamespaceId=test&namespaceName=test' \
    --data-urlencode 'namespaceDesc=测试'
publish orders.yaml 'note: a+b 100% & 中文' -d 'desc=orders&config_tags=one,two&appName=shop'
publish orders.yaml 'note: beta' -H 'betaIps: 127.1.0.9'
publish stock.yaml 'size: 3' -d tenant=test
"$catamaran" export --from-live $upstream --from-user nacos --from-db "$url" --include all --out configs.jsonl
mariadb-dump --no-defaults -S /srv/socket --skip-comments nacos | sed '/enable the sandbox mode/d' >database.sql

"$catamaran" serve --home /srv/nacos/logins --address 127.0.0.1:4858 \
    --set catamaran.config.upstream=$upstream >/dev/null &
pid=$!
started="$started $pid"
retry call $member/catamaran/v1/healthz/ready
instance="$member/nacos/v1/ns/instance?accessToken=$(cat answers/writer.token)&serviceName=orders&ip=127.1.0.1&port=8080"
retry call -X POST "$instance"
call -X PUT -G "$instance&weight=7" --data-urlencode 'metadata={"note":"中文"}'
retry grep -q 127.1.0.1 logins/data/catamaran/leases.json
kill $pid
wait $pid || true
rm -r logins/logs logins/data/protocol/raft/*/log/LOG # diagnostics only

rm -f "$zip"
jar --create --no-manifest --file "$zip" .
