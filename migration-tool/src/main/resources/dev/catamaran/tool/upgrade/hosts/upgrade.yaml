# Written by catamaran upgrade init from the running cluster. Next:
#   catamaran upgrade check THIS-FILE
#   catamaran upgrade THIS-FILE
# With logins on, set CATAMARAN_FROM_USER and CATAMARAN_FROM_PASSWORD to an admin's.
platform: hosts
@LOCAL@
@LAYOUT@

# home, user, unit: those of the old Nacos; the unit is none where startup.sh was run by hand.
# java: runs Catamaran, and a Nacos that needs it. One inside dir is copied there from this machine.
# dir: gets Catamaran, the saved settings and the backups. nacos2: where the target is unpacked.
# heap: the most that a member may take, in a cluster of 1.x.
nodes:
@NODES@

# Serves configuration and logins while no Nacos server is left. It runs on that node's host.
companion: "@COMPANION@"

context-path: @CONTEXT@
on-harm: undo      # or stop
packet-filter: true  # keeps clients away from a server while it is replaced
soak: 10m          # in JRAFT, before FINALIZED
settle: 30s        # after each replacement
timeouts:
  command: 15m
  start: 5m
  gate: 5m
allow-missing:     # instances whose applications may end during one step
  ephemeral: 10%
  persistent: 0%
