groups:
  - name: chancery
    rules:
      - alert: ChanceryRecordsNothing
        expr: sum by (shard) (chancery_leader) == 0 or absent(chancery_leader)
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "No node is recording in this shard (main if unlabelled). Check chancery_availability and docs/how-to/troubleshoot.md."
      - alert: ChanceryNodeAway
        expr: up{job="chancery"} == 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} is unreachable. The cluster tolerates fewer failures until it returns."
      - alert: ChanceryShardAway
        expr: chancery_shards_unavailable > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "A shard is not running on {{ $labels.instance }}. See the Shards page."
      - alert: ChanceryStopped
        expr: chancery_availability{state="DIVERGED"} == 1
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} has stopped because its database and the ledger disagree. See its log for the fix."
      - alert: ChanceryDatabaseDiffers
        expr: chancery_differing_rows > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} has database rows that differ from the ledger. Review and restore them on the Audit page."
      - alert: ChanceryNodesDiffer
        expr: chancery_differing_nodes > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} and another node derived different states from the same ledger. See the Audit page."
      - alert: ChanceryDatabaseNotCompared
        expr: chancery_integrity_scan_age_seconds > 3600
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has not completed a database comparison for an hour. Check its log."
      - alert: ChancerySplitView
        expr: chancery_split_views > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.witness }} holds two conflicting signed checkpoints."
      - alert: ChanceryInvalidRecord
        expr: chancery_rejected_records > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} has rejected an invalid record. Its leader may be lying; see the Ledger page."
      - alert: ChanceryDeviation
        expr: delta(chancery_deviations[15m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.witness }} reported a deviation. See the Ledger page."
      - alert: ChanceryNotCosigned
        expr: min by (instance, shard) (chancery_cosign_lag_seconds) > 120
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "No witness is cosigning new entries."
      - alert: ChanceryNotJudged
        expr: min by (instance, shard) (chancery_conformance_lag_seconds) > 900
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "No witness is issuing conformance statements. Closed cases are waiting for certification."
      - alert: ChanceryDiskSoonFull
        expr: chancery_disk_free_bytes < 4 * chancery_disk_min_free_bytes
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} is low on disk space and will stop recording below chancery.min-free-disk."
      - alert: ChanceryDevicesHeldBack
        expr: avg_over_time(chancery_ingest_pending[5m]) > 0.8 * chancery_ingest_capacity
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} records readings more slowly than devices send them."
      - alert: ChanceryStandbyBehind
        expr: chancery_replay_lag_leaves > 1000
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} is behind the leader. A failover would take longer."
      - alert: ChancerySlow
        expr: histogram_quantile(0.99, sum by (le) (rate(chancery_commit_seconds_bucket[5m]))) > 1
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "The 99th percentile of commit latency exceeds one second. Check chancery_commit_quorum_seconds for slow voters."
      - alert: ChanceryUnknownOutcomes
        expr: increase(chancery_commits_rejected_total{reason="unknown-outcome"}[10m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "The quorum was lost during a commit, and clients received an unknown outcome."
      - alert: ChanceryCalendarEnds
        expr: min(chancery_calendar_left_days{status="any"}) < 120
        labels: {severity: ticket}
        annotations:
          summary: "The holiday calendars end soon. Applications and other actions with later deadlines will be rejected."
      - alert: ChanceryCalendarProvisional
        expr: min(chancery_calendar_left_days{status="official"}) < 30
        labels: {severity: ticket}
        annotations:
          summary: "Deadlines use, or will soon use, a provisional calendar. Add the official one."
      - alert: ChanceryIncidents
        expr: max(chancery_incidents) > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "An automatic step has failed and needs an operator."
