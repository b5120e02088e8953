# Alerts for Prometheus. Critical ones mean that clients are affected. To check the rules after a change: promtool test rules alerts-test.yml
groups:
  - name: balsa
    rules:
      - alert: BalsaNoLeader
        expr: max by (job) (balsa_is_leader) == 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} has no leader and accepts no writes"
          description: "A majority of the members must run and reach each other. `balsa cluster status --at HOST:PORT` shows which nodes answer."

      - alert: BalsaWritesRejected
        expr: max by (job) (balsa_writes_rejected) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} rejects writes"
          description: "The store is full, or disks are full or broken. `balsa cluster status --at HOST:PORT` names the cause."

      - alert: BalsaNodeDown
        expr: up{job=~"balsa.*"} == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} does not answer"
          description: "The cluster works as long as a majority runs. Start the node again, or replace it."

      - alert: BalsaNodeBehind
        expr: balsa_state_age_seconds > 10
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node_id }} of {{ $labels.job }} is {{ $value | humanizeDuration }} behind"
          description: "The node is catching up, is too slow, or reaches no leader. Do not restart another node meanwhile."

      - alert: BalsaStatesDiffer
        expr: max by (job) (balsa_state_differs) > 0
        labels:
          severity: critical
        annotations:
          summary: "The nodes of {{ $labels.job }} have different data"
          description: "They have applied the same entries with different results. `balsa cluster status --at HOST:PORT` shows which node to replace."

      - alert: BalsaStateMachineThrows
        expr: increase(balsa_apply_exceptions_total[10m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "The state machine of node {{ $labels.node_id }} throws exceptions"
          description: "Commands fail, and their changes are not undone. The event log shows the exception."

      - alert: BalsaNodeBlocked
        expr: balsa_blocked_seconds > 1
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node_id }} is blocked by its service"
          description: "The node does nothing else meanwhile. The event log and /readyz name the call."

      - alert: BalsaManyElections
        expr: sum by (job) (increase(balsa_elections_won_total[15m])) > 3
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} had {{ $value | humanize }} elections in 15 minutes"
          description: "Each election interrupts writes for about a second. The usual causes are slow disks, long pauses of a process, and a network that loses packets."

      - alert: BalsaSlowDisk
        expr: histogram_quantile(0.99, sum by (job, node_id, le) (rate(balsa_sync_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node_id }} of {{ $labels.job }} needs {{ $value | humanizeDuration }} for slow syncs"
          description: "Writes wait for the disks of a majority. Look for other programs that use the same disk."

      - alert: BalsaDiskFillsUp
        expr: predict_linear(balsa_disk_free_bytes[1h], 6 * 3600) < 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "The disk of node {{ $labels.node_id }} of {{ $labels.job }} will be full within 6 hours"
          description: "A leader without disk space rejects writes."

      - alert: BalsaMemoryLow
        expr: balsa_state_memory_free_bytes < 64 * 1024 * 1024
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node_id }} of {{ $labels.job }} has {{ $value | humanize1024 }}B left outside the Java heap"
          description: "The leader rejects writes that need more memory. Raise MaxDirectMemorySize on all nodes, or delete data and compact its history."

      - alert: BalsaSnapshotFailed
        expr: balsa_snapshot_failed == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node_id }} of {{ $labels.job }} cannot write snapshots"
          description: "The log grows until a snapshot succeeds. The node's event log says why it failed."

      - alert: BalsaArchiveBehind
        expr: balsa_archive_failed == 1 or balsa_archive_lag_seconds > 60
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node_id }} of {{ $labels.job }} cannot keep its archive up to date"
          description: "The disk of archive.dir is full, slow or missing. The node's event log says which. The node works without its archive."

      - alert: BalsaArchiveGap
        expr: balsa_archive_gaps_total > 0 unless balsa_archive_gaps_total == balsa_archive_gaps_total offset 1h
        labels:
          severity: warning
        annotations:
          summary: "The archive of node {{ $labels.node_id }} of {{ $labels.job }} has a new gap"
          description: "It cannot restore some times. `balsa backup verify ARCHIVE` shows which times the archive of each node covers."

      - alert: BalsaCannotServe
        expr: balsa_impaired_seconds > 300
        labels:
          severity: warning
        annotations:
          summary: "A replica on node {{ $labels.node_id }} of {{ $labels.job }} has not served for {{ $value | humanizeDuration }}"
          description: "It is catching up, hangs, or has a full disk. `balsa cluster status --at HOST:PORT` names the cause."

      - alert: BalsaCertificateExpires
        expr: (balsa_certificate_expiry_timestamp_seconds > 0) - time() < 14 * 86400
        labels:
          severity: warning
        annotations:
          summary: "The tls.certificate of node {{ $labels.node_id }} of {{ $labels.job }}, or its authority, has less than 14 days left"
          description: "New connections fail after that. Replace the files in tls.*; the node needs no restart."

      - alert: BalsaEtcdCertificateExpires
        expr: (balsa_etcd_certificate_expiry_timestamp_seconds > 0) - time() < 14 * 86400
        labels:
          severity: warning
        annotations:
          summary: "The etcd.tls.certificate of node {{ $labels.node_id }} of {{ $labels.job }}, or its authority, has less than 14 days left"
          description: "New connections fail after that. Replace the files in etcd.tls.*; the node needs no restart."

  # A RaftHost has these alerts in place of those about the leader, the state and the snapshots of a node.
  - name: balsa-hosts
    rules:
      - alert: BalsaGroupsWithoutLeader
        expr: balsa_groups_without_leader > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Host {{ $labels.node_id }} of {{ $labels.job }} knows no leader for {{ $value }} groups"
          description: "These groups lack a majority, their replicas have all stopped, or the host is cut off. `balsa cluster hosts groups --unhealthy --at HOST:PORT` lists them."

      - alert: BalsaGroupsRejectWrites
        expr: balsa_groups_rejecting_writes > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Host {{ $labels.node_id }} of {{ $labels.job }} rejects the writes of {{ $value }} groups"
          description: "Their states are full, or disks are full or broken. `balsa cluster status --at HOST:PORT` names the cause."

      - alert: BalsaGroupsFailed
        expr: balsa_groups_failed > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Host {{ $labels.node_id }} of {{ $labels.job }} has {{ $value }} stopped replicas"
          description: "The host's event log says why. `balsa cluster hosts groups --unhealthy --at HOST:PORT` lists them."

      - alert: BalsaGroupStatesDiffer
        expr: max by (job) (balsa_groups_state_differs) > 0
        labels:
          severity: critical
        annotations:
          summary: "The replicas of at least {{ $value }} groups of {{ $labels.job }} have different data"
          description: "The event log names the groups. `balsa cluster status --group ID --at HOST:PORT` shows which replica to replace."

      - alert: BalsaGroupSnapshotsFailed
        expr: balsa_groups_snapshot_failed > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Host {{ $labels.node_id }} of {{ $labels.job }} cannot write the snapshots of {{ $value }} groups"
          description: "The log grows until they succeed. The host's event log says why they failed."

      - alert: BalsaManyGroupElections
        expr: sum by (job) (increase(balsa_group_elections_won_total[15m])) > 3 * sum by (job) (max_over_time(balsa_groups_led[15m]))
        labels:
          severity: warning
        annotations:
          summary: "The groups of {{ $labels.job }} had {{ $value | humanize }} elections in 15 minutes"
          description: "That is more than three for each group. The usual causes are slow disks, long pauses of a process, and a network that loses packets."

      - alert: BalsaGroupsLackVoters
        expr: sum by (job) (balsa_groups_lacking_voter) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} groups of {{ $labels.job }} lack a voter"
          description: "A further failure may stop them. `balsa cluster hosts groups --unhealthy --at HOST:PORT` names the voters."

      # Only hosts with placement=1 have the metrics of these alerts.
      - alert: BalsaPlacementStuck
        expr: max by (job) (balsa_placement_at_rest + balsa_placement_paused + increase(balsa_placement_moves_total[5m])) == 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "The placement of {{ $labels.job }} makes no progress"
          description: "It has neither come to rest nor moved anything. `balsa cluster status --at HOST:PORT` says why."

      - alert: BalsaPlacementLacksRoom
        expr: max by (job) (balsa_placement_groups_without_target) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "No host of {{ $labels.job }} can take a voter of {{ $value }} groups"
          description: "They lack a copy until a host has the disk space and the heap. `balsa cluster status --at HOST:PORT` says what is lacking."

      - alert: BalsaPlacementPaused
        expr: max by (job) (balsa_placement_paused) == 1
        for: 4h
        labels:
          severity: warning
        annotations:
          summary: "The placement of {{ $labels.job }} has been paused for hours"
          description: "It replaces no lost host. To go on, run `balsa cluster hosts resume --at HOST:PORT`."
