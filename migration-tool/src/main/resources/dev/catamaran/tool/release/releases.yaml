# All that Catamaran knows about the releases of Nacos, except how they answer calls. That is
# measured, and stands in the other files of this folder.
#
# A range is "FIRST" or "FIRST until END", without END itself. Commas separate several ranges.

# The minor releases, oldest first. A later patch counts as the last listed one.
#   patches:    the published releases
#   from:       for each strategy that can end at this release, where it can begin
#   supported:  the first patch that is a target without --accept untested-target
#   untested:   a strategy that needs that option for every patch
#   tested:     the patch that the scenarios run
#   preferred:  routes and advice name its newest patch
#   seconds:    of a start and a stop, at three servers on two cores; else as the release before
releases:
  - patches: 1.0.0 1.0.1
    seconds: {start: 15, stop: 10}
  - patches: 1.1.0 1.1.3 1.1.4
  - patches: 1.2.0 1.2.1
  - patches: 1.3.0 1.3.1 1.3.2
    seconds: {start: 33, stop: 30}
  - patches: 1.4.0 1.4.1 1.4.2 1.4.3 1.4.4 1.4.5 1.4.6 1.4.7 1.4.8
    seconds: {start: 38, stop: 24}
  - patches: 2.0.0 2.0.1 2.0.2 2.0.3 2.0.4
    seconds: {start: 47, stop: 4}
  - patches: 2.1.0 2.1.1 2.1.2
    seconds: {start: 35, stop: 4}
  - patches: 2.2.0 2.2.1 2.2.2 2.2.3
    seconds: {start: 32, stop: 4}
  - patches: 2.3.0 2.3.1 2.3.2
    from:
      staged: &staged 1.3.0 until 1.4.0, 1.4.1 until 2.0.0
    supported: 2.3.0
    seconds: {start: 30, stop: 4}
  - patches: 2.4.0 2.4.1 2.4.2 2.4.3
    from: {staged: *staged}
    supported: 2.4.0
    seconds: {start: 47, stop: 4}
  - patches: 2.5.0 2.5.1 2.5.2 2.5.3 2.5.4 2.5.5
    from: {staged: *staged, rolling: 2.0.2, single: 1.3.0, offline: 1.3.0}
    supported: 2.5.0
    tested: 2.5.5
    preferred: true
    seconds: {start: 51, stop: 4}
  # A roll begins at the oldest release that has run in one cluster with its target.
  - patches: 3.0.0 3.0.1 3.0.2 3.0.3
    from: {rolling: 2.2.3, single: 1.3.0, offline: 1.3.0}
    supported: 3.0.3
    untested: offline
    tested: 3.0.3
  - patches: 3.1.0 3.1.1 3.1.2
    from: {rolling: 2.2.3, single: 1.3.0, offline: 1.3.0}
    supported: 3.1.0
    untested: offline
    tested: 3.1.1
  - patches: 3.2.0 3.2.1 3.2.2 3.2.3 3.2.4
    from: {rolling: 2.5.0, single: 1.3.0, offline: 1.3.0}
    supported: 3.2.2
    untested: offline
    tested: 3.2.4
    preferred: true
  # It does not migrate the configs of the default namespace. With an outage, the driver does.
  - patches: 3.3.0 3.3.1 3.3.2
    from: {rolling: 3.0.0, single: 1.3.0, offline: 1.3.0}
    supported: 3.3.2
    untested: offline
    tested: 3.3.2

# The releases that have each trait, by the source of their tags. The enum Trait explains them.
traits:
  nacos-1: 0.0.0 until 2.0.0
  serves-grpc: 2.0.0
  nacos-3: 3.0.0

  keeps-records-only-in-memory: 1.3.1 until 1.4.0
  keeps-records-in-jraft: 1.4.0
  changes-raft-after-start: 1.4.0 until 2.0.0
  reads-1x-store: 0.0.0 until 2.2.0
  reads-1x-store-by-default: 0.0.0 until 2.1.0
  has-double-write: 2.0.0 until 2.2.0
  reports-double-write: 2.0.2 until 2.2.0
  has-optional-double-write: 2.1.0 until 2.2.0
  has-only-2x-store: 2.2.0
  hides-registration-protocol: 0.0.0 until 2.2.0

  rereads-failure-threshold: 1.4.1
  acknowledges-refused-writes: 0.0.0 until 2.0.4
  keeps-first-client-revision: 2.1.2 until 2.3.0
  ignores-stored-switches: 2.2.0 until 2.4.1
  takes-persistent-writes-over-grpc: 2.3.0
  runs-config-alone: 2.3.0
  authenticates-raft: 3.2.4
  forwards-only-v1-writes: 3.0.0 until 3.2.0
  lacks-v1-api: 3.2.0
  lacks-adapter: 3.3.0
  writes-later-raft-logs: 3.3.0

  needs-full-heartbeats: 1.0.0 until 1.2.0
  ignores-post-forms: 1.4.0 until 2.0.0
  checks-cluster-names: 2.1.1
  checks-parameters: 2.3.0
  checks-only-plain-hosts: 2.5.4 until 3.0.0, 3.2.4
  imports-only-new-exports: 3.2.0
  skips-unsafe-http-checks: 2.5.5 until 3.0.0, 3.3.0
  probes-unchecked-instances: 2.0.0 until 3.3.0

  has-known-tables: 1.1.0 until 3.1.0
  has-permissions: 1.2.0
  checks-config-types: 1.4.0
  has-encryption-column: 2.1.0
  has-toml-type: 2.3.0
  has-conditional-publish: 2.3.0
  scans-for-config-changes: 2.3.0
  has-gray-table: 2.5.0
  has-only-gray-table: 2.5.1
  merges-public-namespace: 2.5.1
  migrates-default-namespace: 3.0.0 until 3.3.0
  migrates-ai-registry: 3.3.0

  preloads-settings: 1.4.1
  reads-only-old-platform-key: 0.0.0 until 2.2.0
  reads-default-token-keys: 0.0.0 until 2.1.0
  takes-raw-secrets: 2.2.1 until 2.3.0
  may-roll-through-raw-secrets: 2.0.0 until 2.3.0
  stamps-configs-in-java-zone: 2.1.1 until 2.4.0
  exposes-metrics-by-default: 2.0.0 until 2.1.0
  reloads-security-settings: 2.3.0
  keeps-token-secret: 3.3.0
  creates-first-administrator: 2.4.0
  always-shows-login-page: 0.0.0 until 2.2.2
  binds-ldap-users-directly: 2.0.0 until 2.1.0
  ships-plugins: 3.2.0
  lacks-ldap-library: 3.2.2

# From each release on, the name that wins over an earlier one. A name that ends in a dot is a
# prefix. Only names that the jar or the official image gives a default need an entry.
renamed-settings:
  3.2.2:
    nacos.ai.mcp.registry.port: nacos.ai.registry.port
  3.3.0:
    spring.sql.init.platform: nacos.plugin.datasource-dialect.type
    db.: nacos.plugin.datasource.db.
    nacos.core.auth.system.type: nacos.plugin.auth.type
    nacos.core.auth.caching.enabled: nacos.plugin.auth.nacos.caching.enabled
    nacos.core.auth.nacos.anonymous.ai.enabled: nacos.plugin.auth.nacos.anonymous.ai.enabled
    nacos.core.auth.plugin.nacos.token.: nacos.plugin.auth.nacos.token.

# The RocksDB that writes the raft logs.
rocksdb:
  "5.18": 1.3.0 until 1.4.4, 2.0.0 until 2.2.1
  "6.22": 1.4.4 until 2.0.0
  "7.7": 2.2.1 until 2.3.1
  "8.8": 2.3.1 until 3.3.0
  "8.10": 3.3.0

# Releases that catamaran plan needs for the strategies by hand.
waypoints:
  bridge: 1.1.0        # the oldest one that the bridge takes
  double-write: 2.0.4  # the last one that writes to both stores by default
  rocksdb-7: 2.2.3     # RocksDB 8.8 can use the logs of 5.18 on which this one has run

# For each version of a stock file, the first release that has it, and the start of the SHA-256 of
# its text without white space.
stock-files:
  conf/nacos-logback.xml:
    1.3.0: 1878b57a443545a1
    1.3.1: f65655bf9d1c961e
    1.3.2: 4c7585d525b8e615
    1.4.0: 7ed1c8996258c54b
    1.4.1: 7cf0f8ae04f12c11
    2.0.0: 4169c5d82081fa6d
    2.3.0: 55e767c1fe40e16c
    2.4.3: b4d324d3f5f69cab
    3.0.0: 1d9c12bc84b767e8
    3.2.1: e10c35ca90389c3c

# Known vulnerabilities. The check refuses a target that a critical one affects. The conditions are
# those of Advisory.Condition. Where Nacos has published only a fix, the name is Catamaran's own,
# and the range begins at the oldest release that was examined.
advisories:
  CVE-2021-29441:
    effect: a user agent skips authentication
    critical: true
    affected: 1.0.0 until 1.4.1
    condition: AUTHENTICATION
    source: https://nvd.nist.gov/vuln/detail/CVE-2021-29441
  raft-deserialization:
    effect: code execution through the raft port
    critical: true
    affected: 1.4.0 until 1.4.6, 2.0.0 until 2.2.3
    condition: RAFT_PORT
    source: https://github.com/alibaba/nacos/issues/11075
  QVD-2026-59388:
    effect: anyone can create an administrator
    critical: true
    affected: 3.0.0 until 3.2.4
    condition: NO_AUTHENTICATION
    source: https://github.com/ysdxj/nacos3-scopehole
  tomcat-and-jackson:
    effect: CVE-2025-48988, CVE-2025-55752 and other holes of the bundled libraries
    affected: 2.2.3 until 2.5.3
    source: https://github.com/alibaba/nacos/releases/tag/2.5.3
  config-ids:
    effect: a config's ID gives access to it from another namespace
    affected: 2.2.3 until 2.5.3, 3.0.0 until 3.2.4
    condition: AUTHENTICATION
    source: https://github.com/alibaba/nacos/pull/15497
  health-check-jdbc:
    effect: an instance's address can inject JDBC options
    affected: 2.2.3 until 2.5.4, 3.0.0 until 3.2.4
    source: https://github.com/alibaba/nacos/pull/15715
  open-raft-port:
    effect: the raft port needs no credentials
    affected: 1.4.0 until 3.2.4
    condition: RAFT_PORT
    source: https://github.com/alibaba/nacos/releases/tag/3.2.4
  unprotected-routes:
    effect: some routes need no login, and user names can be guessed
    affected: 3.0.0 until 3.2.4
    source: https://github.com/alibaba/nacos/pull/15636
  head-requests:
    effect: HEAD requests skip authorization
    affected: 2.2.3 until 2.5.5, 3.0.0 until 3.3.0
    condition: AUTHENTICATION
    source: https://github.com/alibaba/nacos/pull/15864
  cache-paths:
    effect: a config's name can lead out of the cache folder
    affected: 2.2.3 until 2.5.5, 3.0.0 until 3.3.0
    source: https://github.com/alibaba/nacos/pull/15804
  health-check-hosts:
    effect: an HTTP health check can be aimed at another host
    affected: 2.2.3 until 2.5.5, 3.0.0 until 3.3.0
    source: https://github.com/alibaba/nacos/pull/15827
  lock-authorization:
    effect: locks and change notices are not isolated
    affected: 3.0.0 until 3.3.1
    condition: AUTHENTICATION
    source: https://github.com/alibaba/nacos/releases/tag/3.3.1
  lasting-tokens:
    effect: a token outlives its user and password
    affected: 2.2.3 until 3.3.2
    condition: AUTHENTICATION
    source: https://github.com/alibaba/nacos/releases/tag/3.3.2

# Defects for which the check advises another patch.
defects:
  - affected: 2.5.3 until 2.5.5
    effect: its gRPC library can corrupt frames (alibaba/nacos#15175)
  - affected: 2.5.3 until 3.0.0
    effect: its console cannot clone configs from the default namespace (alibaba/nacos#15966)

# What catamaran plan asks the operator to prepare, at the step that enters the range.
#   database:  it concerns only an external database
preparations:
  - releases: 1.2.0
    database: true
    text: >-
      the database has the tables users, roles and permissions
  - releases: 1.4.0
    text: >-
      port P-1000 (raft) is open between members: once all run 1.4.0 or later they leave the 1.x
      raft for JRaft, for good
  - releases: 1.4.1
    text: >-
      with auth on, nacos.core.auth.server.identity.key/value are the same on every node, and
      nacos.core.auth.enable.userAgentAuthWhite=true stays until no server below 1.4.1 is left
  - releases: 1.4.5 until 2.0.0
    text: >-
      with auth on, the token secret key is set, and the same on every node: the shipped file has
      none any more
  - releases: 2.0.0
    text: >-
      ports P+1000 and P+1001 (gRPC) are open between members and to clients, as TCP with the same
      offset through every load balancer; P-1000 (raft) between members only
  - releases: 2.0.0
    text: >-
      clients may stay at 1.x; a 2.x client never works with a 1.x server, so servers go first
  - releases: 2.1.0
    database: true
    text: >-
      the database has the column encrypted_data_key in config_info, config_info_beta and
      his_config_info, with a default of '' so that older servers can still write
  - releases: 2.2.1
    text: >-
      with auth on, nacos.core.auth.plugin.nacos.token.secret.key (base64, 32 bytes or more) and the
      pair nacos.core.auth.server.identity.key/value are set to the same text on every node: they
      have no default any more, and running tokens stay valid only if the key is the same
  - releases: 2.3.0
    text: >-
      no client sends metadata of more than 1,024 characters in all, a namespace id with other
      characters than letters, digits, _ and -, a namespace id or cluster name of more than 64, or a
      service name with blanks or Chinese characters: these are refused now, unless
      nacos.core.param.check.enabled=false
  - releases: 2.4.0
    text: >-
      with auth on and no admin yet, someone sets the password of the user nacos at the first start:
      there is no default any more
  - releases: 2.5.0
    database: true
    text: >-
      the database has the table config_info_gray and the new columns of his_config_info;
      third-party datasource plugins know them
  - releases: 3.0.0
    text: >-
      every node has Java 17 or later
  - releases: 3.0.0
    text: >-
      nacos.core.auth.plugin.nacos.token.secret.key and nacos.core.auth.server.identity.key/value
      are set, the same on every node, even with nacos.core.auth.enabled=false: admin and console
      logins are on by default, and no node starts without these
  - releases: 3.0.0
    text: >-
      server.port and server.servlet.contextPath are given as nacos.server.main.port and
      nacos.server.contextPath
  - releases: 3.0.0
    text: >-
      the console has a port of its own (8080): probes and links are changed
  - releases: 3.0.0
    text: >-
      the namespaces '' and public become one: look for configuration that exists in both
  - releases: 3.0.0 until 3.2.0
    text: >-
      v1 and v2 admin calls, and console calls at the console's port, are off by default (410)
      unless nacos.core.api.compatibility.admin.enabled and
      nacos.core.api.compatibility.console.enabled are true; clients keep working
  - releases: 3.1.0
    database: true
    text: >-
      the database has what conf/mysql-schema.sql of that release adds: catamaran schema knows
      releases up to 3.0
  - releases: 3.2.0
    text: >-
      the v1 and v2 HTTP APIs are gone. Clients below 2.0, scripts, and persistent instances of Java
      SDKs before 2.3 need the plugin nacos-api-legacy-adapter: pass its jar to upgrade init with
      --plugin, or with --then-plugin for the release of --then
