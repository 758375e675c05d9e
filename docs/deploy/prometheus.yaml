# Merge this into your Prometheus configuration. In both jobs, list every Moveout process, including standbys.
rule_files: [alerts.yaml]

scrape_configs:
  - job_name: moveout
    metrics_path: /metrics
    static_configs:
      - targets: ["127.0.0.1:9464"]

  # Requires the blackbox exporter, here on port 9115.
  - job_name: moveout-healthz
    metrics_path: /probe
    params: { module: [http_2xx] }
    static_configs:
      - targets: ["http://127.0.0.1:9464/healthz"]
    relabel_configs:
      - { source_labels: [__address__], target_label: __param_target }
      - { source_labels: [__param_target], target_label: instance }
      - { target_label: __address__, replacement: "127.0.0.1:9115" }
