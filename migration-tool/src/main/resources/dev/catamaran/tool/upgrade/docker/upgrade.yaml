# Written by catamaran upgrade init from the running containers. Next:
#   catamaran upgrade check THIS-FILE
#   catamaran upgrade THIS-FILE
# With logins on, set CATAMARAN_FROM_USER and CATAMARAN_FROM_PASSWORD to an admin's.
# Do not remove or recreate these containers until the upgrade has ended.
platform: docker
docker:
  # Gets the saved settings, the backups, and the variables to use afterwards.
  dir: catamaran-upgrade
  image: %s
  nacos2-image: %s
%s
nodes:
%s
