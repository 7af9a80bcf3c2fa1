# Prometheus for deploy/compose.yml. A service's name resolves to all of its replicas.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: quorum-web
    dns_sd_configs: [{ names: [web], type: A, port: 9464 }]
  - job_name: quorum-worker
    dns_sd_configs: [{ names: [worker], type: A, port: 9464 }]
