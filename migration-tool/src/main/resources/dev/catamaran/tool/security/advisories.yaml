# Published vulnerabilities of Nacos. A range ends before the release that follows "until".
# A target that a critical one affects is refused. The conditions are those of Advisory.Condition.
CVE-2021-29441:
  effect: a user agent skips authentication
  severity: critical
  affected: 1.0.0 until 1.4.1
  condition: AUTHENTICATION
  fixed: Nacos 1.4.1 or later
  source: https://nvd.nist.gov/vuln/detail/CVE-2021-29441
raft-deserialization:
  effect: code execution through the raft port
  severity: critical
  affected: 1.4.0 until 1.4.6, 2.0.0 until 2.2.3
  condition: RAFT_PORT
  fixed: Nacos 1.4.6, 2.2.3 or later
  source: https://github.com/alibaba/nacos/issues/11075
QVD-2026-59388:
  effect: anyone can create an administrator
  severity: critical
  affected: 3.0.0 until 3.2.4
  condition: NO_AUTHENTICATION
  fixed: Nacos 3.2.4 or later
  source: https://github.com/ysdxj/nacos3-scopehole
