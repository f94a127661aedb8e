#!/bin/bash
# Gives a new Nacos on Derby the users of nacos-database.sh, through its API.
#
#   nacos-users.sh HOST:PORT [RELEASE]
set -euo pipefail

server=$1 token='' api=v1 s=s
[[ ${2:-} != 3.* ]] || api=v3 s=''
call() { curl --noproxy '*' -fsSm 20 ${token:+-H "Authorization: Bearer $token"} -X "$1" "http://$server/nacos/$api/auth/$2" -d "$3"; }

# Nacos 3.x has no administrator at first
until [ $api = v1 ] || call POST user/admin password=nacos; do
    ((SECONDS < 300))
    sleep 1
done
# the server reads its users and roles some seconds after its start
until token=$(token='' call POST user$s/login 'username=nacos&password=nacos' | sed -E 's/.*"accessToken":"([^"]+)".*/\1/') &&
    call POST user$s 'username=application&password=test-password'; do
    ((SECONDS < 300))
    sleep 1
done
call POST role$s 'role=writers&username=application'
call POST permission$s 'role=writers&resource=:*:*&action=rw'
call POST permission$s 'role=writers&resource=public:*:*&action=rw'
call PUT user$s 'username=nacos&newPassword=test-password'
