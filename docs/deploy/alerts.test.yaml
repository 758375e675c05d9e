# Run with: promtool test rules alerts.test.yaml
rule_files: [alerts.yaml]
evaluation_interval: 1m

tests:
  - name: A failover is quiet, but a standby that never takes over pages
    interval: 1m
    input_series:
      - series: moveout_requests{job="moveout", instance="a", phase="running"}
        values: 0 0 stale
      - series: moveout_requests{job="moveout", instance="b", phase="running"}
        values: _ _ _ 0 0 0 stale
      - series: up{job="moveout", instance="c"}
        values: 1x10
    alert_rule_test:
      - { eval_time: 2m, alertname: MoveoutDown, exp_alerts: [] }
      - { eval_time: 5m, alertname: MoveoutDown, exp_alerts: [] }
      - eval_time: 8m
        alertname: MoveoutDown
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: No Moveout process reports as the leader, so migrations may have stopped.
              description: Check the process and its log, then run `moveout doctor` on its machine.

  - name: A failing health check pages after two minutes, until it recovers
    interval: 1m
    input_series:
      - series: probe_success{job="moveout-healthz", instance="http://a:9464/healthz"}
        values: 1 0 1 0 0 0 1
    alert_rule_test:
      - { eval_time: 4m, alertname: MoveoutNeedsAttention, exp_alerts: [] }
      - eval_time: 5m
        alertname: MoveoutNeedsAttention
        exp_alerts:
          - exp_labels: { severity: critical, job: moveout-healthz, instance: "http://a:9464/healthz" }
            exp_annotations:
              summary: Moveout's health check is failing.
              description: Open http://a:9464/healthz and read `faults`. Do not restart a running Moveout because of this alert.
      - { eval_time: 6m, alertname: MoveoutNeedsAttention, exp_alerts: [] }

  - name: An unmanaged cluster pages only if its migration has stalled, also across a failover
    interval: 1m
    input_series:
      - series: moveout_unmanaged_clusters{job="moveout", instance="a", state="migrating"}
        values: 1x5 stale
      - series: moveout_unmanaged_clusters{job="moveout", instance="a", state="awaiting-takeover"}
        values: 1x5 stale
      - series: moveout_unmanaged_clusters{job="moveout", instance="a", state="stalled"}
        values: 0 0 0 0 0 1 stale
      - series: moveout_unmanaged_clusters{job="moveout", instance="b", state="stalled"}
        values: _ _ _ _ _ _ 1 1 0
    alert_rule_test:
      - { eval_time: 4m, alertname: MoveoutClusterUnmanaged, exp_alerts: [] }
      - eval_time: 7m
        alertname: MoveoutClusterUnmanaged
        exp_alerts:
          - exp_labels: { severity: critical, job: moveout }
            exp_annotations:
              summary: A migration has stalled, and its cluster has no monitoring or backups.
              description: Act now. Run `/moveout status` in Slack, and follow the next step on the card.
      - { eval_time: 8m, alertname: MoveoutClusterUnmanaged, exp_alerts: [] }

  - name: A cluster that two OCPs manage pages, and other follow-ups do not
    interval: 1m
    input_series:
      - series: moveout_follow_ups{job="moveout", instance="a", kind="backups-off"}
        values: 1x6
      - series: moveout_follow_ups{job="moveout", instance="a", kind="managed-twice"}
        values: 0 0 0 0 1 1 1
    alert_rule_test:
      - { eval_time: 3m, alertname: MoveoutClusterManagedTwice, exp_alerts: [] }
      - eval_time: 6m
        alertname: MoveoutClusterManagedTwice
        exp_alerts:
          - exp_labels: { severity: critical, job: moveout }
            exp_annotations:
              summary: Two OCPs manage the same cluster.
              description: Act now. Run `/moveout status` in Slack, and follow the instruction on the card.

  - name: Backups that stay off warn after a day, and a credential import never does
    interval: 1m
    input_series:
      - series: moveout_follow_ups{job="moveout", instance="a", kind="backups-off"}
        values: 1x1440
      - series: moveout_follow_ups{job="moveout", instance="a", kind="unmanaged"}
        values: 0x1440
      - series: moveout_follow_ups{job="moveout", instance="a", kind="credential-import"}
        values: 3x1440
    alert_rule_test:
      - { eval_time: 23h, alertname: MoveoutFollowUpOverdue, exp_alerts: [] }
      - eval_time: 24h
        alertname: MoveoutFollowUpOverdue
        exp_alerts:
          - exp_labels: { severity: warning, job: moveout, kind: backups-off }
            exp_annotations:
              summary: Follow-ups of the kind backups-off have been open for a day, so backups or connections may be at risk.
              description: Run `/moveout status` in Slack, and follow the instruction on the card.

  - name: A missing probe warns
    interval: 1m
    input_series:
      - series: probe_success{job="moveout-healthz", instance="http://a:9464/healthz"}
        values: 1x11 stale
    alert_rule_test:
      - { eval_time: 11m, alertname: MoveoutHealthNotProbed, exp_alerts: [] }
      - eval_time: 22m
        alertname: MoveoutHealthNotProbed
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: Nothing probes /healthz, so most of Moveout's problems would not page anyone.
              description: Check the blackbox exporter and that its job has `moveout` in its name.

  - name: An OBProxy's move that no one confirms warns after a day
    interval: 1m
    input_series:
      - series: moveout_follow_ups{job="moveout", instance="a", kind="obproxy-move"}
        values: 1x1440
    alert_rule_test:
      - { eval_time: 23h, alertname: MoveoutFollowUpOverdue, exp_alerts: [] }
      - eval_time: 24h
        alertname: MoveoutFollowUpOverdue
        exp_alerts:
          - exp_labels: { severity: warning, job: moveout, kind: obproxy-move }
            exp_annotations:
              summary: Follow-ups of the kind obproxy-move have been open for a day, so backups or connections may be at risk.
              description: Run `/moveout status` in Slack, and follow the instruction on the card.

  - name: A failed scrape does not restart the day of a follow-up, and closing it ends the alert
    interval: 1m
    input_series:
      - series: moveout_follow_ups{job="moveout", instance="a", kind="unmanaged"}
        values: 1x1199 stale 1x240 0x5
    alert_rule_test:
      - eval_time: 24h
        alertname: MoveoutFollowUpOverdue
        exp_alerts:
          - exp_labels: { severity: warning, job: moveout, kind: unmanaged }
            exp_annotations:
              summary: Follow-ups of the kind unmanaged have been open for a day, so backups or connections may be at risk.
              description: Run `/moveout status` in Slack, and follow the instruction on the card.
      - { eval_time: 24h3m, alertname: MoveoutFollowUpOverdue, exp_alerts: [] }

  - name: The jobs may have other names, and the probes of other services are ignored
    interval: 1m
    input_series:
      - series: moveout_requests{job="kubernetes-pods", instance="a", phase="running"}
        values: 0x15
      - series: probe_success{job="probe/dba/moveout", instance="http://a:9464/healthz"}
        values: 0x15
      - series: probe_success{job="shop", instance="http://shop/healthz"}
        values: 0x15
    alert_rule_test:
      - { eval_time: 15m, alertname: MoveoutDown, exp_alerts: [] }
      - { eval_time: 15m, alertname: MoveoutHealthNotProbed, exp_alerts: [] }
      - eval_time: 15m
        alertname: MoveoutNeedsAttention
        exp_alerts:
          - exp_labels: { severity: critical, job: probe/dba/moveout, instance: "http://a:9464/healthz" }
            exp_annotations:
              summary: Moveout's health check is failing.
              description: Open http://a:9464/healthz and read `faults`. Do not restart a running Moveout because of this alert.
