# Prometheus scrape targets. Targets that are absent in the small profile raise no alert.
- labels: {job: gateway}
  targets: ["gateway-1:8080", "gateway-2:8080"]
- labels: {job: api}
  targets: ["api-1:8080", "api-2:8080"]
- labels: {job: worker}
  targets: ["worker-1:8080", "worker-2:8080"]
- labels: {job: push}
  targets: ["push:8080"]
- labels: {job: rabbitmq}
  targets: ["rabbitmq-1:15692", "rabbitmq-2:15692", "rabbitmq-3:15692"]
- labels: {job: postgres}
  targets: ["postgres-exporter:9187"]
- labels: {job: redis, instance: redis-1, __metrics_path__: /scrape, __param_target: "redis://redis-1:6379"}
  targets: ["redis-exporter:9121"]
- labels: {job: redis, instance: redis-2, __metrics_path__: /scrape, __param_target: "redis://redis-2:6379"}
  targets: ["redis-exporter:9121"]
