# Written by catamaran upgrade init from the running cluster. Next:
#   catamaran upgrade check THIS-FILE
#   catamaran upgrade THIS-FILE
# If authentication is enabled, set CATAMARAN_FROM_USER and CATAMARAN_FROM_PASSWORD to an admin's.
platform: hosts
%s
%s

# ssh: where to log in; a node without it is on this machine.
# home, user, unit: those of the old Nacos; the unit is none where startup.sh was run by hand.
# java: runs Catamaran, and a Nacos that needs it. One inside dir is copied there from this machine.
# dir: gets Catamaran, the saved settings and the backups. nacos2: where the target is unpacked.
# heap: the most that a member may take, in a cluster of 1.x.
nodes:
%s
