# Tests of the alerts: promtool test rules alerts-test.yml
rule_files:
  - alerts.yml

evaluation_interval: 15s

tests:
  - name: a healthy cluster causes no alert
    interval: 15s
    input_series:
      - series: 'up{job="balsa", instance="a:1"}'
        values: '1x200'
      - series: 'balsa_is_leader{job="balsa", node_id="1"}'
        values: '1x200'
      - series: 'balsa_is_leader{job="balsa", node_id="2"}'
        values: '0x200'
      - series: 'balsa_writes_rejected{job="balsa", node_id="1"}'
        values: '0x200'
      - series: 'balsa_state_age_seconds{job="balsa", node_id="2"}'
        values: '0.01x200'
      - series: 'balsa_elections_won_total{job="balsa", node_id="1"}'
        values: '1x200'
      - series: 'balsa_disk_free_bytes{job="balsa", node_id="1"}'
        values: '50000000000-1000x200'
      - series: 'balsa_state_memory_free_bytes{job="balsa", node_id="1"}'
        values: '4000000000x200'
      - series: 'balsa_snapshot_failed{job="balsa", node_id="1"}'
        values: '0x200'
      - series: 'balsa_state_differs{job="balsa", node_id="1"}'
        values: '0x200'
    alert_rule_test:
      - { eval_time: 40m, alertname: BalsaNoLeader }
      - { eval_time: 40m, alertname: BalsaWritesRejected }
      - { eval_time: 40m, alertname: BalsaNodeDown }
      - { eval_time: 40m, alertname: BalsaNodeBehind }
      - { eval_time: 40m, alertname: BalsaManyElections }
      - { eval_time: 40m, alertname: BalsaDiskFillsUp }
      - { eval_time: 40m, alertname: BalsaMemoryLow }
      - { eval_time: 40m, alertname: BalsaSnapshotFailed }
      - { eval_time: 40m, alertname: BalsaStatesDiffer }

  - name: a cluster without a leader
    interval: 15s
    input_series:
      - series: 'balsa_is_leader{job="balsa", node_id="1"}'
        values: '1 1 0x20'
      - series: 'balsa_is_leader{job="balsa", node_id="2"}'
        values: '0x22'
    alert_rule_test:
      - eval_time: 30s
        alertname: BalsaNoLeader
      - eval_time: 2m
        alertname: BalsaNoLeader
        exp_alerts:
          - exp_labels: { severity: critical, job: balsa }
            exp_annotations:
              summary: balsa has no leader and accepts no writes
              description: "A majority of the members must run and reach each other. `balsa cluster status --at HOST:PORT` shows which nodes answer."

  - name: a state machine that throws and blocks
    interval: 15s
    input_series:
      - series: 'balsa_apply_exceptions_total{job="balsa", node_id="1"}'
        values: '0 0 1x20'
      - series: 'balsa_blocked_seconds{job="balsa", node_id="1"}'
        values: '0 0+15x20'
    alert_rule_test:
      - eval_time: 1m
        alertname: BalsaStateMachineThrows
        exp_alerts:
          - exp_labels: { severity: warning, job: balsa, node_id: "1" }
            exp_annotations:
              summary: The state machine of node 1 throws exceptions
              description: "Commands fail, and their changes are not undone. The event log shows the exception."
      - eval_time: 1m
        alertname: BalsaNodeBlocked
        exp_alerts:
          - exp_labels: { severity: warning, job: balsa, node_id: "1" }
            exp_annotations:
              summary: Node 1 is blocked by its service
              description: "The node does nothing else meanwhile. The event log and /readyz name the call."

  - name: a node with other data than the others
    interval: 15s
    input_series:
      - series: 'balsa_state_differs{job="balsa", node_id="1"}'
        values: '0 1x20'
      - series: 'balsa_state_differs{job="balsa", node_id="2"}'
        values: '0 2x20'
    alert_rule_test:
      - eval_time: 1m
        alertname: BalsaStatesDiffer
        exp_alerts:
          - exp_labels: { severity: critical, job: balsa }
            exp_annotations:
              summary: The nodes of balsa have different data
              description: "They have applied the same entries with different results. `balsa cluster status --at HOST:PORT` shows which node to replace."

  - name: a node with a slow disk that fills up
    interval: 1m
    input_series:
      - series: 'balsa_sync_seconds_bucket{job="balsa", node_id="3", le="0.1"}'
        values: '0+90x120'
      - series: 'balsa_sync_seconds_bucket{job="balsa", node_id="3", le="0.2"}'
        values: '0+100x120'
      - series: 'balsa_sync_seconds_bucket{job="balsa", node_id="3", le="+Inf"}'
        values: '0+100x120'
      - series: 'balsa_disk_free_bytes{job="balsa", node_id="3"}'
        values: '20000000000-100000000x120'
    alert_rule_test:
      - eval_time: 100m
        alertname: BalsaSlowDisk
        exp_alerts:
          - exp_labels: { severity: warning, job: balsa, node_id: "3" }
            exp_annotations:
              summary: Node 3 of balsa needs 190ms for slow syncs
              description: Writes wait for the disks of a majority. Look for other programs that use the same disk.
      - eval_time: 100m
        alertname: BalsaDiskFillsUp
        exp_alerts:
          - exp_labels: { severity: warning, job: balsa, node_id: "3" }
            exp_annotations:
              summary: The disk of node 3 of balsa will be full within 6 hours
              description: A leader without disk space rejects writes.

  - name: an archive that hangs, and then has a gap
    interval: 1m
    input_series:
      - series: 'balsa_archive_failed{job="balsa", node_id="2"}'
        values: '0x100'
      - series: 'balsa_archive_lag_seconds{job="balsa", node_id="2"}'
        values: '0+60x10 0x89'
      - series: 'balsa_archive_gaps_total{job="balsa", node_id="2"}'
        values: '0x10 1x89'
    alert_rule_test:
      - eval_time: 9m
        alertname: BalsaArchiveBehind
        exp_alerts:
          - exp_labels: { severity: warning, job: balsa, node_id: "2" }
            exp_annotations:
              summary: Node 2 of balsa cannot keep its archive up to date
              description: The disk of archive.dir is full, slow or missing. The node's event log says which. The node works without its archive.
      - eval_time: 15m
        alertname: BalsaArchiveGap
        exp_alerts:
          - exp_labels: { severity: warning, job: balsa, node_id: "2" }
            exp_annotations:
              summary: The archive of node 2 of balsa has a new gap
              description: "It cannot restore some times. `balsa backup verify ARCHIVE` shows which times the archive of each node covers."
      - eval_time: 90m
        alertname: BalsaArchiveGap
        exp_alerts: []

  - name: a node that is down, and one that is behind
    interval: 1m
    input_series:
      - series: 'up{job="balsa", instance="a:1"}'
        values: '1x5 0x40'
      - series: 'balsa_state_age_seconds{job="balsa", node_id="1"}'
        values: '0x5 20x40'
      - series: 'balsa_impaired_seconds{job="balsa", node_id="1"}'
        values: '0x5 60+60x40'
    alert_rule_test:
      - { eval_time: 4m, alertname: BalsaNodeDown }
      - eval_time: 40m
        alertname: BalsaNodeDown
        exp_alerts:
          - exp_labels: { severity: warning, job: "balsa", instance: "a:1" }
            exp_annotations:
              summary: "a:1 of balsa does not answer"
              description: "The cluster works as long as a majority runs. Start the node again, or replace it."
      - { eval_time: 4m, alertname: BalsaNodeBehind }
      - eval_time: 40m
        alertname: BalsaNodeBehind
        exp_alerts:
          - exp_labels: { severity: warning, job: "balsa", node_id: "1" }
            exp_annotations:
              summary: "Node 1 of balsa is 20s behind"
              description: "The node is catching up, is too slow, or reaches no leader. Do not restart another node meanwhile."
      - { eval_time: 4m, alertname: BalsaCannotServe }
      - eval_time: 40m
        alertname: BalsaCannotServe
        exp_alerts:
          - exp_labels: { severity: warning, job: "balsa", node_id: "1" }
            exp_annotations:
              summary: "A replica on node 1 of balsa has not served for 35m 0s"
              description: "It is catching up, hangs, or has a full disk. `balsa cluster status --at HOST:PORT` names the cause."

  - name: a node without room, and with many elections
    interval: 1m
    input_series:
      - series: 'balsa_writes_rejected{job="balsa", node_id="1"}'
        values: '0x5 1x40'
      - series: 'balsa_snapshot_failed{job="balsa", node_id="1"}'
        values: '0x5 1x40'
      - series: 'balsa_state_memory_free_bytes{job="balsa", node_id="1"}'
        values: '1000000000x5 1048576x40'
      - series: 'balsa_elections_won_total{job="balsa", node_id="1"}'
        values: '1x5 2+1x40'
    alert_rule_test:
      - { eval_time: 4m, alertname: BalsaWritesRejected }
      - eval_time: 40m
        alertname: BalsaWritesRejected
        exp_alerts:
          - exp_labels: { severity: critical, job: "balsa" }
            exp_annotations:
              summary: "balsa rejects writes"
              description: "The store is full, or disks are full or broken. `balsa cluster status --at HOST:PORT` names the cause."
      - { eval_time: 4m, alertname: BalsaSnapshotFailed }
      - eval_time: 40m
        alertname: BalsaSnapshotFailed
        exp_alerts:
          - exp_labels: { severity: warning, job: "balsa", node_id: "1" }
            exp_annotations:
              summary: "Node 1 of balsa cannot write snapshots"
              description: "The log grows until a snapshot succeeds. The node's event log says why it failed."
      - { eval_time: 4m, alertname: BalsaMemoryLow }
      - eval_time: 40m
        alertname: BalsaMemoryLow
        exp_alerts:
          - exp_labels: { severity: warning, job: "balsa", node_id: "1" }
            exp_annotations:
              summary: "Node 1 of balsa has 1MiB left outside the Java heap"
              description: "The leader rejects writes that need more memory. Raise MaxDirectMemorySize on all nodes, or delete data and compact its history."
      - { eval_time: 4m, alertname: BalsaManyElections }
      - eval_time: 40m
        alertname: BalsaManyElections
        exp_alerts:
          - exp_labels: { severity: warning, job: "balsa" }
            exp_annotations:
              summary: "balsa had 15 elections in 15 minutes"
              description: "Each election interrupts writes for about a second. The usual causes are slow disks, long pauses of a process, and a network that loses packets."

  - name: a host whose groups have problems
    interval: 1m
    input_series:
      - series: 'balsa_groups_without_leader{job="balsa", node_id="1"}'
        values: '0x5 2x40'
      - series: 'balsa_groups_rejecting_writes{job="balsa", node_id="1"}'
        values: '0x5 3x40'
      - series: 'balsa_groups_failed{job="balsa", node_id="1"}'
        values: '0x5 4x40'
      - series: 'balsa_groups_state_differs{job="balsa", node_id="1"}'
        values: '0x5 5x40'
      - series: 'balsa_groups_snapshot_failed{job="balsa", node_id="1"}'
        values: '0x5 6x40'
      - series: 'balsa_groups_led{job="balsa", node_id="1"}'
        values: '100x45'
      - series: 'balsa_group_elections_won_total{job="balsa", node_id="1"}'
        values: '0 100x4 200+100x40'
    alert_rule_test:
      - { eval_time: 4m, alertname: BalsaGroupsWithoutLeader }
      - eval_time: 40m
        alertname: BalsaGroupsWithoutLeader
        exp_alerts:
          - exp_labels: { severity: critical, job: "balsa", node_id: "1" }
            exp_annotations:
              summary: "Host 1 of balsa knows no leader for 2 groups"
              description: "These groups lack a majority, their replicas have all stopped, or the host is cut off. `balsa cluster hosts groups --unhealthy --at HOST:PORT` lists them."
      - { eval_time: 4m, alertname: BalsaGroupsRejectWrites }
      - eval_time: 40m
        alertname: BalsaGroupsRejectWrites
        exp_alerts:
          - exp_labels: { severity: critical, job: "balsa", node_id: "1" }
            exp_annotations:
              summary: "Host 1 of balsa rejects the writes of 3 groups"
              description: "Their states are full, or disks are full or broken. `balsa cluster status --at HOST:PORT` names the cause."
      - { eval_time: 4m, alertname: BalsaGroupsFailed }
      - eval_time: 40m
        alertname: BalsaGroupsFailed
        exp_alerts:
          - exp_labels: { severity: warning, job: "balsa", node_id: "1" }
            exp_annotations:
              summary: "Host 1 of balsa has 4 stopped replicas"
              description: "The host's event log says why. `balsa cluster hosts groups --unhealthy --at HOST:PORT` lists them."
      - { eval_time: 4m, alertname: BalsaGroupStatesDiffer }
      - eval_time: 40m
        alertname: BalsaGroupStatesDiffer
        exp_alerts:
          - exp_labels: { severity: critical, job: "balsa" }
            exp_annotations:
              summary: "The replicas of at least 5 groups of balsa have different data"
              description: "The event log names the groups. `balsa cluster status --group ID --at HOST:PORT` shows which replica to replace."
      - { eval_time: 4m, alertname: BalsaGroupSnapshotsFailed }
      - eval_time: 40m
        alertname: BalsaGroupSnapshotsFailed
        exp_alerts:
          - exp_labels: { severity: warning, job: "balsa", node_id: "1" }
            exp_annotations:
              summary: "Host 1 of balsa cannot write the snapshots of 6 groups"
              description: "The log grows until they succeed. The host's event log says why they failed."
      - { eval_time: 4m, alertname: BalsaManyGroupElections }
      - eval_time: 40m
        alertname: BalsaManyGroupElections
        exp_alerts:
          - exp_labels: { severity: warning, job: "balsa" }
            exp_annotations:
              summary: "The groups of balsa had 1.5k elections in 15 minutes"
              description: "That is more than three for each group. The usual causes are slow disks, long pauses of a process, and a network that loses packets."

  - name: groups that lack a voter
    interval: 1m
    input_series:
      - series: 'balsa_groups_lacking_voter{job="balsa", node_id="1"}'
        values: 0x4 2x40
      - series: 'balsa_groups_lacking_voter{job="balsa", node_id="2"}'
        values: 0x4 3x40
    alert_rule_test:
      - { eval_time: 15m, alertname: BalsaGroupsLackVoters }
      - eval_time: 25m
        alertname: BalsaGroupsLackVoters
        exp_alerts:
          - exp_labels: { severity: warning, job: "balsa" }
            exp_annotations:
              summary: "5 groups of balsa lack a voter"
              description: "A further failure may stop them. `balsa cluster hosts groups --unhealthy --at HOST:PORT` names the voters."

  - name: placement that is stuck, rests, moves or is paused
    interval: 1m
    input_series:
      - series: 'balsa_placement_at_rest{job="stuck", node_id="1"}'
        values: 0x300
      - series: 'balsa_placement_paused{job="stuck", node_id="1"}'
        values: 0x300
      - series: 'balsa_placement_moves_total{job="stuck", node_id="1"}'
        values: 7x300
      - series: 'balsa_placement_at_rest{job="rests", node_id="1"}'
        values: 1x300
      - series: 'balsa_placement_paused{job="rests", node_id="1"}'
        values: 0x300
      - series: 'balsa_placement_moves_total{job="rests", node_id="1"}'
        values: 7x300
      - series: 'balsa_placement_at_rest{job="rests", node_id="2"}'
        values: 0x300
      - series: 'balsa_placement_paused{job="rests", node_id="2"}'
        values: 0x300
      - series: 'balsa_placement_moves_total{job="rests", node_id="2"}'
        values: 0x300
      - series: 'balsa_placement_at_rest{job="moves", node_id="1"}'
        values: 0x300
      - series: 'balsa_placement_paused{job="moves", node_id="1"}'
        values: 0x300
      - series: 'balsa_placement_moves_total{job="moves", node_id="1"}'
        values: 0+1x300
      - series: 'balsa_placement_at_rest{job="paused", node_id="1"}'
        values: 0x300
      - series: 'balsa_placement_paused{job="paused", node_id="1"}'
        values: 1x300
      - series: 'balsa_placement_moves_total{job="paused", node_id="1"}'
        values: 7x300
      - series: 'balsa_placement_groups_without_target{job="stuck", node_id="1"}'
        values: 12x20 0x280
      - series: 'balsa_placement_groups_without_target{job="rests", node_id="1"}'
        values: 0x300
    alert_rule_test:
      - eval_time: 10m
        alertname: BalsaPlacementLacksRoom
        exp_alerts:
          - exp_labels: { severity: warning, job: "stuck" }
            exp_annotations:
              summary: "No host of stuck can take a voter of 12 groups"
              description: "They lack a copy until a host has the disk space and the heap. `balsa cluster status --at HOST:PORT` says what is lacking."
      - { eval_time: 25m, alertname: BalsaPlacementLacksRoom }
      - { eval_time: 25m, alertname: BalsaPlacementStuck }
      - eval_time: 40m
        alertname: BalsaPlacementStuck
        exp_alerts:
          - exp_labels: { severity: warning, job: "stuck" }
            exp_annotations:
              summary: "The placement of stuck makes no progress"
              description: "It has neither come to rest nor moved anything. `balsa cluster status --at HOST:PORT` says why."
      - { eval_time: 3h, alertname: BalsaPlacementPaused }
      - eval_time: 250m
        alertname: BalsaPlacementPaused
        exp_alerts:
          - exp_labels: { severity: warning, job: "paused" }
            exp_annotations:
              summary: "The placement of paused has been paused for hours"
              description: "It replaces no lost host. To go on, run `balsa cluster hosts resume --at HOST:PORT`."

  - name: a certificate nears its end and is renewed, beside a node without TLS
    interval: 1m
    input_series:
      - series: 'balsa_certificate_expiry_timestamp_seconds{job="balsa", node_id="1"}'
        values: 1210200x20 9000000x20
      - series: 'balsa_etcd_certificate_expiry_timestamp_seconds{job="balsa", node_id="1"}'
        values: 1210200x20 9000000x20
      - series: 'balsa_certificate_expiry_timestamp_seconds{job="balsa", node_id="2"}'
        values: 0x40
    alert_rule_test:
      - { eval_time: 5m, alertname: BalsaCertificateExpires }
      - eval_time: 15m
        alertname: BalsaCertificateExpires
        exp_alerts:
          - exp_labels: { severity: warning, job: "balsa", node_id: "1" }
            exp_annotations:
              summary: "The tls.certificate of node 1 of balsa, or its authority, has less than 14 days left"
              description: "New connections fail after that. Replace the files in tls.*; the node needs no restart."
      - { eval_time: 25m, alertname: BalsaCertificateExpires }
      - { eval_time: 5m, alertname: BalsaEtcdCertificateExpires }
      - eval_time: 15m
        alertname: BalsaEtcdCertificateExpires
        exp_alerts:
          - exp_labels: { severity: warning, job: "balsa", node_id: "1" }
            exp_annotations:
              summary: "The etcd.tls.certificate of node 1 of balsa, or its authority, has less than 14 days left"
              description: "New connections fail after that. Replace the files in etcd.tls.*; the node needs no restart."
      - { eval_time: 25m, alertname: BalsaEtcdCertificateExpires }
