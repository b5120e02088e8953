# Tests of the alerts: promtool test rules ranges-alerts-test.yml
rule_files:
  - ranges-alerts.yml

evaluation_interval: 1m

tests:
  - name: a busy store causes no alert
    interval: 1m
    input_series:
      - series: 'balsa_ranges_register_up{job="balsa", node_id="1"}'
        values: '1x90'
      - series: 'balsa_ranges_register_up{job="balsa", node_id="2"}'
        values: '0x90'
      - series: 'balsa_ranges_oldest_commit{job="balsa", node_id="1"}'
        values: '1+500x90'
      - series: 'balsa_ranges_oldest_commit{job="balsa", node_id="2"}'
        values: '0x90'
      - series: 'balsa_ranges_oldest_change{job="balsa", node_id="1"}'
        values: '1+1x90'
      - series: 'balsa_ranges_oldest_change{job="balsa", node_id="2"}'
        values: '0x90'
      - series: 'balsa_ranges_largest_bytes{job="balsa", node_id="1"}'
        values: '40000000x90'
      - series: 'balsa_ranges_split_bytes{job="balsa", node_id="1"}'
        values: '33554432x90'
      - series: 'balsa_ranges_old_bytes{job="balsa", node_id="1"}'
        values: '500000000x90'
      - series: 'balsa_ranges_live_bytes{job="balsa", node_id="1"}'
        values: '1000x90'
      - series: 'balsa_ranges_settled_total{job="balsa", node_id="1"}'
        values: '0+5x90'
    promql_expr_test:
      - expr: count_over_time(ALERTS[90m])
        eval_time: 90m
        exp_samples: []

  - name: no host leads the register
    interval: 1m
    input_series:
      - series: 'balsa_ranges_register_up{job="balsa", node_id="1"}'
        values: '1 0x9'
      - series: 'balsa_ranges_register_up{job="balsa", node_id="2"}'
        values: '0x9'
    alert_rule_test:
      - eval_time: 3m
        alertname: BalsaRangesNoTransactions
        exp_alerts:
          - exp_labels: {severity: critical, job: balsa}
            exp_annotations:
              summary: "balsa runs no transactions"
              description: "The register does not answer. Start a majority of its hosts, or all hosts of a new store."

  - name: one commit stays the oldest
    interval: 1m
    input_series:
      - series: 'balsa_ranges_oldest_commit{job="balsa", node_id="1"}'
        values: '0 17x9'
    alert_rule_test:
      - eval_time: 4m
        alertname: BalsaRangesCommitStuck
        exp_alerts:
          - exp_labels: {severity: warning, job: balsa, node_id: "1"}
            exp_annotations:
              summary: "balsa cannot finish a commit"
              description: "Its keys stay locked for writers. `balsa ranges status` shows the range that does not answer."

  - name: one split stays the oldest
    interval: 1m
    input_series:
      - series: 'balsa_ranges_oldest_change{job="balsa", node_id="1"}'
        values: '0 3x9'
    alert_rule_test:
      - eval_time: 5m
        alertname: BalsaRangesChangeStuck
        exp_alerts:
          - exp_labels: {severity: critical, job: balsa, node_id: "1"}
            exp_annotations:
              summary: "balsa cannot finish a split or a merge"
              description: "Some keys may be unavailable. Look for full disks, and for problems in `balsa ranges status`."

  - name: a range keeps growing
    interval: 1m
    input_series:
      - series: 'balsa_ranges_largest_bytes{job="balsa", node_id="1"}'
        values: '200000000x30'
      - series: 'balsa_ranges_split_bytes{job="balsa", node_id="1"}'
        values: '33554432x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: BalsaRangesTooLarge
        exp_alerts:
          - exp_labels: {severity: warning, job: balsa, node_id: "1"}
            exp_annotations:
              summary: "A range on host 1 of balsa does not split"
              description: "A split needs free disk space. The versions of one key cannot split, so also look for an open snapshot."

  - name: a snapshot stays open
    interval: 1m
    input_series:
      - series: 'balsa_ranges_old_bytes{job="balsa", node_id="1"}'
        values: '5000000000x90'
      - series: 'balsa_ranges_live_bytes{job="balsa", node_id="1"}'
        values: '1000000000x90'
    alert_rule_test:
      - eval_time: 70m
        alertname: BalsaRangesOldVersions
        exp_alerts:
          - exp_labels: {severity: warning, job: balsa}
            exp_annotations:
              summary: "balsa has more old versions than data"
              description: "An open snapshot or a long backup keeps them. 'ranges status' names its client, and 'ranges end-snapshot' ends it."

  - name: clients keep dying
    interval: 1m
    input_series:
      - series: 'balsa_ranges_settled_total{job="balsa", node_id="1"}'
        values: '0+200x30'
    alert_rule_test:
      - eval_time: 25m
        alertname: BalsaRangesSilentClients
        exp_alerts:
          - exp_labels: {severity: warning, job: balsa}
            exp_annotations:
              summary: "Clients of balsa often leave locks behind"
              description: "Each such lock delays other writers for a second. Look for clients that crash, pause or lose their connections."
