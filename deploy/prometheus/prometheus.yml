# Prometheus configuration. Scrape targets are in targets.yml, and Alertmanagers in the optional alertmanagers.yml.
global:
  scrape_interval: 5s
  evaluation_interval: 5s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: kodama
    file_sd_configs: [{files: [targets.yml]}]

alerting:
  alertmanagers:
    - file_sd_configs: [{files: [alertmanagers.yml]}]
