# Scrapes three members, and evaluates the alerts:  prometheus --config.file=prometheus.yml
# Each target is the metrics.address in a member's file.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  - job_name: quorate
    static_configs:
      - targets: [127.0.0.1:8001, 127.0.0.1:8002, 127.0.0.1:8003]
