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
