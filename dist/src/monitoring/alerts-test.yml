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
