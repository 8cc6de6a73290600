groups:
  - name: hadron
    rules:
      - alert: HadronNodeDown
        expr: up{job="hadron"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer. See hadron node list."

      # With service discovery, a node that is gone has no target, so its "up" is missing instead of 0.
      - alert: HadronAllNodesGone
        expr: absent(up{job="hadron"} == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No node of Hadron answers, or none is found. Check the nodes and the scrape configuration."

      - alert: HadronDiskLow
        expr: hadron_store_space{state=~"low|full"} == 1
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.instance }} is {{ $labels.state }}. Shorten a retention, or enlarge the disk."

      - alert: HadronGroupsStopped
        expr: hadron_groups_stopped > 0
        labels: {severity: critical}
        annotations:
          summary: "Control groups have stopped on {{ $labels.instance }}. Its log has the reasons."

      - alert: HadronErrors
        expr: hadron_errors_total{code=~"STORAGE_DAMAGED|STORAGE_FAILED|INTERNAL"} > 0 unless hadron_errors_total == hadron_errors_total offset 10m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} answers with {{ $labels.code }}. Read its log."

      - alert: HadronClockWrong
        expr: abs(hadron_clock_ahead_seconds) > 60
        labels: {severity: critical}
        annotations:
          summary: "The clock of {{ $labels.instance }} differs from the others. They cannot outvote a second wrong one."

      - alert: HadronDamageFound
        expr: increase(hadron_scrub_damaged_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has found a damaged batch. Check its disk."

      - alert: HadronLogLinesDropped
        expr: increase(hadron_log_dropped_lines_total[15m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} drops log lines. Check the program that reads its standard error."

      - alert: HadronPeerDown
        expr: hadron_peer_up == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not reach node {{ $labels.peer }}."

      - alert: HadronUnderReplicated
        expr: hadron_replication_under_replicated > 0 or hadron_replication_lag_seconds > 60
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Partitions of {{ $labels.instance }} lack a current replica. See hadron cluster status."

      - alert: HadronStoreStalled
        expr: hadron_store_stalled > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The store of {{ $labels.instance }} slows writers down. Its disk is too slow for the load."

      - alert: HadronTransactionsUndecided
        expr: hadron_transactions_undecided_long > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Readers on {{ $labels.instance }} wait for a transaction. See hadron tx list."

      - alert: HadronGroupBehind
        expr: max by (namespace, group) (hadron_group_lag_seconds{group!~".*~.*"}) > 600
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A group is behind. See hadron group describe {{ $labels.namespace }}/{{ $labels.group }}."

      - alert: HadronDeadLetters
        expr: sum by (namespace, stream) (increase(hadron_stream_dead_letters_total{stream!~".*~.*"}[15m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "Messages of {{ $labels.stream }} were given up. See hadron dlq list and hadron connector list."

      - alert: HadronConnectorBehind
        expr: max by (namespace, connector) (label_replace(hadron_group_lag_seconds{group=~"connector~.*~(input|tasks)"}, "connector", "$1", "group", "connector~([^~]+)~.*")) > 600
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A connector is behind, or has no worker. See hadron connector describe {{ $labels.namespace }}/{{ $labels.connector }}."

      - alert: HadronConnectorParked
        expr: max by (namespace, connector) (label_replace(hadron_group_lag_messages{group=~"connector~.*~parked"}, "connector", "$1", "group", "connector~([^~]+)~.*")) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Work is parked. See hadron connector parked {{ $labels.namespace }}/{{ $labels.connector }}."

      - alert: HadronInstancesParked
        expr: sum by (namespace, pipeline) (hadron_stage_parked) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Instances are parked. See hadron pipeline instances {{ $labels.namespace }}/{{ $labels.pipeline }} --parked."

      - alert: HadronScheduleStuck
        expr: max by (namespace, schedule) (hadron_schedule_stuck) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A schedule publishes no events. See hadron describe Schedule/{{ $labels.namespace }}/{{ $labels.schedule }}."

      - alert: HadronRecordsHeld
        expr: sum by (namespace, stream, holder) (hadron_retention_held_records) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "A consumer keeps records beyond their time, so its stream grows. See hadron describe {{ $labels.holder }}."

      - alert: HadronRecordsLost
        expr: sum by (namespace, stream, holder) (hadron_retention_lost_records) > 0
        labels: {severity: critical}
        annotations:
          summary: "The retention.size of a stream has deleted unfinished records. See hadron describe {{ $labels.holder }}."

      - alert: HadronTierProblem
        expr: sum by (namespace, stream) (hadron_tier_problems) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The tier is unreachable, damaged or behind. See hadron tier status {{ $labels.namespace }}/{{ $labels.stream }}."

      - alert: HadronMirrorStopped
        expr: sum by (link, namespace, stream) (hadron_mirror_stopped) > 0
        labels: {severity: critical}
        annotations:
          summary: "The mirror {{ $labels.namespace }}/{{ $labels.stream }} has stopped for good. See hadron link status {{ $labels.link }}."

      - alert: HadronLinkBehind
        expr: max by (link) (hadron_mirror_lag_seconds unless hadron_mirror_stopped > 0) > 60
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Mirrors are more than a minute behind their source. See hadron link status {{ $labels.link }}."

      - alert: HadronMirrorHeldUp
        expr: sum by (link) (hadron_mirror_problems) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Mirrors lack records, partitions or the progress of groups. See hadron link status {{ $labels.link }}."

      - alert: HadronMirrorLostOffsets
        expr: >-
          sum by (link, namespace, stream) (hadron_mirror_lost_offsets)
          > sum by (link, namespace, stream) (hadron_mirror_lost_offsets offset 1h)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The source of {{ $labels.namespace }}/{{ $labels.stream }} has deleted records before they were copied. Raise its retention."

      - alert: HadronCertificateExpires
        expr: hadron_tls_certificate_due > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.section }} on {{ $labels.instance }} expires soon. Renew it."

      - alert: HadronCertificateExpired
        expr: hadron_tls_certificate_expiry_timestamp_seconds < time()
        labels: {severity: critical}
        annotations:
          summary: "Clients refuse the expired certificate of {{ $labels.section }} on {{ $labels.instance }}. Renew it."

      - alert: HadronCertificateRefused
        expr: hadron_tls_files_refused > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot use the new files of {{ $labels.section }}. Read its log before a restart."

      - alert: HadronAccessStale
        expr: hadron_auth_stale_seconds > 60
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} misses revocations, and stops serving after security.maxStale. Restore the cluster controller."
