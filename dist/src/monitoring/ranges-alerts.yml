# Alerts for the range store. Load alerts.yml too, which covers its hosts. To check the rules: promtool test rules ranges-alerts-test.yml
groups:
  - name: balsa-ranges
    rules:
      - alert: BalsaRangesNoTransactions
        expr: max by (job) (balsa_ranges_register_up) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} runs no transactions"
          description: "The register does not answer. Start a majority of its hosts, or all hosts of a new store."

      - alert: BalsaRangesCommitStuck
        expr: balsa_ranges_oldest_commit > 0 and balsa_ranges_oldest_commit == balsa_ranges_oldest_commit offset 1m
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} cannot finish a commit"
          description: "Its keys stay locked for writers. `balsa ranges status` shows the range that does not answer."

      - alert: BalsaRangesChangeStuck
        expr: balsa_ranges_oldest_change > 0 and balsa_ranges_oldest_change == balsa_ranges_oldest_change offset 2m
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} cannot finish a split or a merge"
          description: "Some keys may be unavailable. Look for full disks, and for problems in `balsa ranges status`."

      - alert: BalsaRangesTooLarge
        expr: balsa_ranges_largest_bytes > 4 * balsa_ranges_split_bytes
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "A range on host {{ $labels.node_id }} of {{ $labels.job }} does not split"
          description: "A split needs free disk space. The versions of one key cannot split, so also look for an open snapshot."

      - alert: BalsaRangesOldVersions
        expr: sum by (job) (balsa_ranges_old_bytes) > sum by (job) (balsa_ranges_live_bytes) + 2^30
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} has more old versions than data"
          description: "An open snapshot or a long backup keeps them. 'ranges status' names its client, and 'ranges end-snapshot' ends it."

      - alert: BalsaRangesSilentClients
        expr: sum by (job) (rate(balsa_ranges_settled_total[5m])) > 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Clients of {{ $labels.job }} often leave locks behind"
          description: "Each such lock delays other writers for a second. Look for clients that crash, pause or lose their connections."
