# Alerts for Prometheus on Catamaran members. Each is told in docs/members/metrics.md.
# In prometheus.yml:  rule_files: [alerts.yml]   and scrape /actuator/prometheus of every member.
groups:
  - name: catamaran
    rules:
      - alert: CatamaranNotReady
        expr: catamaran_ready == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} serves no clients"
          description: "Look at ready, broken and leaders in /catamaran/v1/status of this member."

      - alert: CatamaranNobodyDecides
        expr: sum by (job) (catamaran_decides) < 1 and on(job) max by (job) (catamaran_phase{phase="FINALIZED"}) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "No member leads the group catamaran_transition"
          description: "Nothing moves and nothing is mirrored. Start a majority of the planned members."

      - alert: CatamaranMemberDown
        expr: min by (member) (catamaran_member_up) == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.member }} is not reached by another member"
          description: "No way up is open while a planned member is missing. /catamaran/v1/explain names it."

      - alert: CatamaranPacketsLost
        expr: rate(catamaran_tcp_segments_repeated_total[5m]) > 0.02 * rate(catamaran_tcp_segments_sent_total[5m]) and rate(catamaran_tcp_segments_sent_total[5m]) > 10
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} sends more than 2 % of its TCP segments again"
          description: "The network loses packets: members seem slow and elect more often. Look at links, switches and full connection tables between them."

      - alert: CatamaranWritesWait
        expr: catamaran_writes_waiting > 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "Writes of clients wait at {{ $labels.instance }}"
          description: "A fence or an election does not end. See leaders and fence in /catamaran/v1/status."

      - alert: CatamaranWritesNotTaken
        expr: sum by (job, stack) (rate(catamaran_write_seconds_count{outcome=~"not_now|unknown"}[5m])) > 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The {{ $labels.stack }} stack does not take writes at once"
          description: "Each is tried again for up to catamaran.write.hold. Look for elections in the members' logs."

      - alert: CatamaranMirrorBehind
        expr: catamaran_mirror_lag_seconds > 30
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "The mirror is {{ $value }} s behind"
          description: "No switch is made meanwhile, and a way back would miss these changes. /catamaran/v1/explain says why."

      - alert: CatamaranDeletesHeldBack
        expr: sum by (job) (catamaran_mirror_quarantined) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} deletions wait for a person"
          description: "Look at /catamaran/v1/diff. If they are meant, confirm with POST /catamaran/v1/mirror/confirm-deletes."

      - alert: CatamaranStacksDiffer
        expr: catamaran_digests_equal == 0 and on(instance) (catamaran_phase{phase=~"MIRRORING|JRAFT"} == 1) unless on(job) sum by (job) (rate(catamaran_write_seconds_count{outcome="done"}[2m])) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Both copies of {{ $labels.instance }} have differed for 10 minutes"
          description: "/catamaran/v1/diff on this member names the records. No client has written meanwhile."

      - alert: CatamaranWayBackNotProved
        expr: catamaran_way_back_good == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "A 1.x server on the home of {{ $labels.instance }} would not hold everything"
          description: "wayBack.trouble in /catamaran/v1/status names the first record. Order a resync of its service."

      - alert: CatamaranWayBackOld
        expr: catamaran_way_back_age_seconds > 1800
        labels:
          severity: warning
        annotations:
          summary: "The way back of {{ $labels.instance }} was last proved {{ $value }} s ago"
          description: "The home is read in the background; a disk that is slow or broken keeps it from coming to an end."

      - alert: CatamaranCopiesDiffer
        expr: catamaran_copies_differing > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.member }} answers with another {{ $labels.stack }} copy than most"
          description: "Lists change when clients ask again. /catamaran/v1/copies names services and records."

      - alert: CatamaranFenceFellBack
        expr: increase(catamaran_fence_seconds_count{outcome="back"}[10m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "A switch was given up"
          description: "The phase before it goes on and nothing is lost. /catamaran/v1/explain says why."
