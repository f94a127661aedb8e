# Written by catamaran upgrade init. The commands are examples: adapt every one, then run
#   catamaran upgrade THIS-FILE --dry-run
# With logins on, set CATAMARAN_FROM_USER and CATAMARAN_FROM_PASSWORD to an admin's.

# Addresses as in cluster.conf. Any other key of a node is a variable for the commands.
nodes:
@NODES@

# Serves configuration and logins while no Nacos server is left; none if you use neither.
companion: @COMPANION@

context-path: @CONTEXT@
on-harm: undo      # or stop
soak: 10m          # in JRAFT, before FINALIZED
settle: 30s        # after each replacement
timeouts:
  command: 5m
  start: 5m
  gate: 5m
allow-missing:     # instances whose applications may end during one step
  ephemeral: 10%
  persistent: 0%

# A command is a list of arguments, or a list of such lists. No shell reads them on this machine.
# {address}, {ip}, {port}, {companion} and the node's variables are filled in; quote them.
# A stop returns when the process has ended, a start as soon as it has begun.
