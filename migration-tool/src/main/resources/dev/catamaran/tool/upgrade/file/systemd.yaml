#
# This example has not run on a live systemd. It expects on each node:
#   Nacos 1.x in /opt/nacos as the unit nacos, Nacos 2.x unpacked in /opt/nacos2 as the unit nacos2,
#   catamaran on the PATH, and an ssh login as the servers' user that may run sudo systemctl,
#   asks for no password, finds Java 17 and may write /backup; mysqldump's host and login in ~/.my.cnf;
#   the release's unit catamaran, with CATAMARAN_HOME=/opt/nacos, CATAMARAN_ADDRESS and
#   CATAMARAN_CONFIG_UPSTREAM=http://COMPANION in /etc/default/catamaran;
#   and on the companion's node the release's unit catamaran-companion, set up as its head says.
# Units are enabled and disabled too, so that a reboot starts the right server.
# ssh hands its arguments to a shell on the node: quote paths with spaces twice.
commands:
  check-node:
    - [ssh, -T, "{host}", catamaran, --version]
    - [ssh, -T, "{host}", systemctl, cat, nacos, catamaran, nacos2]
    - [ssh, -T, "{host}", test, -f, /opt/nacos2/target/nacos-server.jar]
  backup-database: [ssh, -T, "{host}", mysqldump, --single-transaction, --result-file=/backup/nacos.sql, nacos]
  schema: [ssh, -T, "{host}", catamaran, schema, apply, --home, /opt/nacos, --to, "2.5"]
  start-companion: [ssh, -T, "{host}", sudo, systemctl, enable, --now, catamaran-companion]
  stop-companion: [ssh, -T, "{host}", sudo, systemctl, disable, --now, catamaran-companion]

  stop-nacos1: [ssh, -T, "{host}", sudo, systemctl, disable, --now, nacos]
  backup-home: [ssh, -T, "{host}", catamaran, backup, /opt/nacos, --to, /backup/nacos]
  prepare-catamaran: [ssh, -T, "{host}", catamaran, upgrade, home, for-catamaran, /opt/nacos]
  start-catamaran: [ssh, -T, "{host}", sudo, systemctl, enable, --now, catamaran]

  stop-catamaran: [ssh, -T, "{host}", sudo, systemctl, disable, --now, catamaran]
  prepare-nacos2: [ssh, -T, "{host}", catamaran, upgrade, home, for-nacos2, /opt/nacos,
                   --nacos, /opt/nacos2, --address, "{address}"]
  start-nacos2: [ssh, -T, "{host}", sudo, systemctl, enable, --now, nacos2]
  stop-nacos2: [ssh, -T, "{host}", sudo, systemctl, disable, --now, nacos2]
  prepare-return: [ssh, -T, "{host}", catamaran, upgrade, home, back-from-nacos2, /opt/nacos, --nacos, /opt/nacos2]

  # for the rollback
  pack-records: [ssh, -T, "{host}", catamaran, upgrade, home, pack, /opt/nacos]
  unpack-records: [ssh, -T, "{host}", catamaran, upgrade, home, unpack, /opt/nacos]
  prepare-nacos1: [ssh, -T, "{host}", catamaran, upgrade, home, for-nacos1, /opt/nacos]
  start-nacos1: [ssh, -T, "{host}", sudo, systemctl, enable, --now, nacos]
