#
# catamaran upgrade init --statefulset NAME needs no commands, and takes a StatefulSet as it is.
# This example has not run on a live Kubernetes cluster. It changes the image of one pod's container,
# which keeps the pod, its address and its volume. A stop is an image that only waits. It expects:
#   kubectl 1.28 or later, for the filter of its wait;
#   a StatefulSet with updateStrategy OnDelete, publishNotReadyAddresses and no liveness probe;
#   in each pod the container nacos (nacos-quick-start.yaml calls it k8snacos), with a volume for
#   /home/nacos/data, CATAMARAN_CONFIG_UPSTREAM=http://nacos-companion:8848,
#   nacos.naming.data.warmup=true, and what Nacos 2.x does not start without:
#   SPRING_DATASOURCE_PLATFORM=mysql and, with logins, NACOS_AUTH_TOKEN, NACOS_AUTH_IDENTITY_KEY and
#   NACOS_AUTH_IDENTITY_VALUE. Its image no longer reads custom.properties;
#   an idle container tools with Catamaran's image, the same variables and volumes, and /backup;
#   a Deployment and Service nacos-companion with 0 replicas: Nacos 2.x with FUNCTION_MODE=config on
#   the same database, with the same login settings and only itself in NACOS_SERVERS.
# No stock manifest has all that. Adding it replaces every pod: do so one at a time, and see
# docs/limits.md for what an empty home costs Nacos 1.x.
# Write your images in place of the four *_IMAGE, and run the driver inside the cluster.
# Write PAUSE_IMAGE in full, with registry and tag, as the status of a pod shows it.
# A pod that is deleted meanwhile returns with the StatefulSet's image: allow no evictions, and set
# that image to Nacos 2.x at the end.
commands:
  check-node:
    - [kubectl, exec, "{pod}", -c, tools, --, catamaran, --version]
    # fails now if the wait of a stop would fail
    - [kubectl, wait, "pod/{pod}", --timeout=10s,
       '--for=jsonpath={.status.containerStatuses[?(@.name=="nacos")].name}=nacos']
  # backup-database: [a command that dumps or snapshots your database]
  schema: [kubectl, exec, "{pod}", -c, tools, --, catamaran, schema, apply, --home, /home/nacos, --to, "2.5"]
  start-companion: [kubectl, scale, deployment/nacos-companion, --replicas=1]
  stop-companion: [kubectl, scale, deployment/nacos-companion, --replicas=0]

  stop-nacos1: &stop
    - [kubectl, set, image, "pod/{pod}", nacos=PAUSE_IMAGE]
    - [kubectl, wait, "pod/{pod}", --timeout=4m,
       '--for=jsonpath={.status.containerStatuses[?(@.name=="nacos")].image}=PAUSE_IMAGE']
  backup-home: [kubectl, exec, "{pod}", -c, tools, --, catamaran, backup, /home/nacos, --to, /backup]
  prepare-catamaran: [kubectl, exec, "{pod}", -c, tools, --, catamaran, upgrade, home, for-catamaran, /home/nacos]
  start-catamaran: [kubectl, set, image, "pod/{pod}", nacos=CATAMARAN_IMAGE]

  stop-catamaran: *stop
  start-nacos2: [kubectl, set, image, "pod/{pod}", nacos=NACOS2_IMAGE]
  stop-nacos2: *stop

  # for the rollback
  pack-records: [kubectl, exec, "{pod}", -c, tools, --, catamaran, upgrade, home, pack, /home/nacos]
  unpack-records: [kubectl, exec, -i, "{pod}", -c, tools, --, catamaran, upgrade, home, unpack, /home/nacos]
  prepare-nacos1: [kubectl, exec, "{pod}", -c, tools, --, catamaran, upgrade, home, for-nacos1, /home/nacos]
  start-nacos1: [kubectl, set, image, "pod/{pod}", nacos=NACOS1_IMAGE]
