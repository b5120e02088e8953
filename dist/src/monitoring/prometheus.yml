# Settings of Prometheus for one cluster. Each node needs monitoring.port in its node.properties, here 7402.
# Start it in this folder: prometheus --config.file prometheus.yml
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml
  - ranges-alerts.yml

scrape_configs:
  # Use one job for each cluster. The alerts and the dashboard expect a name that begins with balsa.
  - job_name: balsa
    static_configs:
      - targets: ["10.0.0.1:7402", "10.0.0.2:7402", "10.0.0.3:7402"]
