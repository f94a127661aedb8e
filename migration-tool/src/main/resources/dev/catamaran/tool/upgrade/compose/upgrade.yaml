# Written by catamaran upgrade init from the running containers. Next:
#   catamaran upgrade check THIS-FILE
#   catamaran upgrade THIS-FILE
# With logins on, set CATAMARAN_FROM_USER and CATAMARAN_FROM_PASSWORD to an admin's.
# Do not run docker compose up or down on this project until the upgrade has ended.
platform: compose
compose:
  project: %s
  files: %s
  # Gets the saved settings, the backups, and the Compose file to use afterwards.
  dir: catamaran-upgrade
  image: %s
  nacos2-image: %s

nodes:
%s
# A service that the driver adds. It serves configuration and logins while no Nacos server is left.
companion: "nacos-companion:%d"

context-path: %s
on-harm: undo      # or stop
packet-filter: true  # keeps clients away from a server while it is replaced
soak: 10m          # in JRAFT, before FINALIZED
settle: 30s        # after each replacement
timeouts:
  command: 15m
  start: 5m
  gate: 5m
allow-missing:     # instances whose applications may end during one step
  ephemeral: 10%%
  persistent: 0%%
