#!/bin/bash
# Prints the SQL for the database that the examples of nacos-docker and nacos-k8s expect. The Nacos
# users are "nacos" (admin) and "application", both with the password "test-password".
#
#   nacos-database.sh DISTRIBUTION
set -euo pipefail

PASSWORD_HASH='$2a$04$abcdefghijklmnopqrstuuobFaEJANklW4I6zZpcLRbXjrME4Qa2m'

cat <<SQL
CREATE DATABASE nacos_devtest CHARACTER SET utf8mb4;
CREATE USER nacos IDENTIFIED WITH mysql_native_password BY 'nacos';
CREATE USER chart IDENTIFIED WITH mysql_native_password BY 'password-of-the-chart';
GRANT ALL ON nacos_devtest.* TO nacos, chart;
USE nacos_devtest;
$(tar -xzOf "$1" --wildcards 'nacos/conf/*mysql*.sql')
REPLACE INTO users VALUES ('nacos', '$PASSWORD_HASH', TRUE);
REPLACE INTO roles VALUES ('nacos', 'ROLE_ADMIN');
INSERT INTO users VALUES ('application', '$PASSWORD_HASH', TRUE);
INSERT INTO roles VALUES ('application', 'writers');
INSERT INTO permissions VALUES ('writers', ':*:*', 'rw'), ('writers', 'public:*:*', 'rw');
SQL
