#
# For a cluster on one machine, catamaran upgrade init --compose FILE needs no commands.
# This example has not run on a live Compose project. It expects, beside this file:
#   compose.yaml     your servers, each with /home/nacos/data on a volume, and a service
#                    nacos-companion: Nacos 2.x with FUNCTION_MODE=config on the same database,
#                    with the same login settings and only itself in NACOS_SERVERS;
#   catamaran.yaml   for each server: Catamaran's image, a volume /backup, and
#                    CATAMARAN_CONFIG_UPSTREAM=http://nacos-companion:8848; and a service
#                    catamaran-tool: that image with a server's variables and network, but no
#                    fixed address, which a running server would hold;
#   nacos2.yaml      for each server: the image of Nacos 2.x, and nacos.naming.data.warmup=true.
# Nacos 2.x, the companion too, needs SPRING_DATASOURCE_PLATFORM=mysql. With logins it also needs
# NACOS_AUTH_TOKEN, NACOS_AUTH_IDENTITY_KEY and NACOS_AUTH_IDENTITY_VALUE, set to what 1.x uses.
# Its image no longer reads init.d/custom.properties.
# The service mysql needs mysqldump's login in its ~/.my.cnf, and a volume /backup.
# Run the driver where the nodes' addresses resolve. Afterwards, merge nacos2.yaml into compose.yaml.
commands:
  check-node: [docker, compose, -f, compose.yaml, -f, catamaran.yaml, run, --rm, -T, --no-deps,
               catamaran-tool, --version]
  backup-database: [docker, compose, exec, -T, mysql, mysqldump, --single-transaction,
                    --result-file=/backup/nacos.sql, nacos]
  schema: [docker, compose, -f, compose.yaml, -f, catamaran.yaml, run, --rm, -T, --no-deps,
           catamaran-tool, schema, apply, --home, /home/nacos, --to, "2.5"]
  start-companion: [docker, compose, up, -d, --no-deps, nacos-companion]
  stop-companion: [docker, compose, stop, nacos-companion]

  stop-nacos1: [docker, compose, stop, -t, "60", "{service}"]
  backup-home: [docker, compose, -f, compose.yaml, -f, catamaran.yaml, run, --rm, -T, --no-deps,
                "{service}", backup, /home/nacos, --to, /backup]
  prepare-catamaran: [docker, compose, -f, compose.yaml, -f, catamaran.yaml, run, --rm, -T, --no-deps,
                      "{service}", upgrade, home, for-catamaran, /home/nacos]
  start-catamaran: [docker, compose, -f, compose.yaml, -f, catamaran.yaml, up, -d, --no-deps, "{service}"]

  stop-catamaran: [docker, compose, stop, -t, "60", "{service}"]
  start-nacos2: [docker, compose, -f, compose.yaml, -f, nacos2.yaml, up, -d, --no-deps, "{service}"]
  stop-nacos2: [docker, compose, stop, -t, "60", "{service}"]

  # for the rollback
  pack-records: [docker, compose, -f, compose.yaml, -f, catamaran.yaml, run, --rm, -T, --no-deps,
                 "{service}", upgrade, home, pack, /home/nacos]
  unpack-records: [docker, compose, -f, compose.yaml, -f, catamaran.yaml, run, --rm, -T, --no-deps,
                   "{service}", upgrade, home, unpack, /home/nacos]
  prepare-nacos1: [docker, compose, -f, compose.yaml, -f, catamaran.yaml, run, --rm, -T, --no-deps,
                   "{service}", upgrade, home, for-nacos1, /home/nacos]
  start-nacos1: [docker, compose, up, -d, --no-deps, "{service}"]
