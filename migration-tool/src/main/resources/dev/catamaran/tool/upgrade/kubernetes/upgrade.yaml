# Written by catamaran upgrade init from the running servers. Next:
#   catamaran upgrade check THIS-FILE
#   catamaran upgrade THIS-FILE
# With logins on, set CATAMARAN_FROM_USER and CATAMARAN_FROM_PASSWORD to an admin's.
# Do not apply a manifest or upgrade a chart of these servers until the upgrade has ended.
platform: kubernetes
kubernetes:
  context: %s
  namespace: %s
  %s: %s
  container: %s
  image: %s
  nacos2-image: %s
  # Of the claim for the driver's journal and the backups, and of one for a single server that has none;
  # "" is the default class.
  storage-class: ""
  storage-size: 5Gi
  # For the pods that the driver adds, if your policies demand labels or annotations.
  pod-labels: {}
  pod-annotations: {}
  # Gets the report, and the manifest to use afterwards.
  dir: catamaran-upgrade
  # After the upgrade, no new template replaces a pod until catamaran upgrade handover has checked it.
  handover: true

nodes:
%s
