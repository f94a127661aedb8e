#!/bin/bash
# Gives a new Nacos on Derby the users of nacos-database.sh, through its API.
#
#   nacos-users.sh HOST:PORT
set -euo pipefail

server=$1 token=''
call() { curl --noproxy '*' -fsSm 20 ${token:+-H "Authorization: Bearer $token"} -X "$1" "http://$server/nacos/v1/auth/$2" -d "$3"; }

# the server reads its users and roles some seconds after its start
until token=$(token='' call POST users/login 'username=nacos&password=nacos' | sed -E 's/.*"accessToken":"([^"]+)".*/\1/') &&
    call POST users 'username=application&password=test-password'; do
    ((SECONDS < 300))
    sleep 1
done
call POST roles 'role=writers&username=application'
call POST permissions 'role=writers&resource=:*:*&action=rw'
call POST permissions 'role=writers&resource=public:*:*&action=rw'
call PUT users 'username=nacos&newPassword=test-password'
