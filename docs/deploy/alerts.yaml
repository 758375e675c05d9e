# Prometheus alert rules for the jobs in prometheus.yaml. Page on `critical`; `warning` can wait until morning.
# The gauges are aggregated, so that an alert stays the same alert when another process becomes the leader.
groups:
  - name: moveout
    rules:
      - alert: MoveoutDown
        # Only the leader reports this gauge, so a standby that never takes over does not hide the outage.
        # With several installations, copy this rule for each, and select it by a label.
        expr: absent(moveout_requests)
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: No Moveout process reports as the leader, so migrations may have stopped.
          description: Check the process and its log, then run `moveout doctor` on its machine.

      - alert: MoveoutNeedsAttention
        # This includes backups that are off, and any other result that is worse than approved.
        expr: probe_success{job=~".*moveout.*"} == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: Moveout's health check is failing.
          description: Open {{ $labels.instance }} and read `faults`. Do not restart a running Moveout because of this alert.

      - alert: MoveoutClusterUnmanaged
        expr: max by (job) (moveout_unmanaged_clusters{state="stalled"}) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: A migration has stalled, and its cluster has no monitoring or backups.
          description: Act now. Run `/moveout status` in Slack, and follow the next step on the card.

      - alert: MoveoutClusterManagedTwice
        expr: max by (job) (moveout_follow_ups{kind="managed-twice"}) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: Two OCPs manage the same cluster.
          description: Act now. Run `/moveout status` in Slack, and follow the instruction on the card.

      - alert: MoveoutFollowUpOverdue
        # The last value bridges failed scrapes and restarts, which would otherwise start the day again.
        # After a failover, the old leader's last value may keep this alert firing for up to an hour.
        expr: max by (job, kind) (last_over_time(moveout_follow_ups{kind=~"unmanaged|obproxy-move|backups-off|backup-setup|first-backup"}[1h])) > 0
        for: 1d
        labels: { severity: warning }
        annotations:
          summary: Follow-ups of the kind {{ $labels.kind }} have been open for a day, so backups or connections may be at risk.
          description: Run `/moveout status` in Slack, and follow the instruction on the card.

      - alert: MoveoutHealthNotProbed
        expr: absent(probe_success{job=~".*moveout.*"})
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: Nothing probes /healthz, so most of Moveout's problems would not page anyone.
          description: Check the blackbox exporter and that its job has `moveout` in its name.
