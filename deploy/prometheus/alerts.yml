# Alerting rules. Each has a runbook under its name in docs/operations.md. Tests check that the two match, and run the
# rules against alerts-test.yml.
# severity page: users cannot chat, or soon will not be able to.
# severity ticket: needs attention today.
groups:
  - name: messages
    rules:
      - alert: NothingIsDelivered
        expr: >
          sum(rate(kodama_messages_stored_total[1m])) > 0.5
          and sum(kodama_gateway_connections) > 0
          and sum(increase(kodama_messages_delivered_total[1m])) == 0
        for: 30s
        labels: {severity: page}
        annotations:
          summary: Messages are stored, and have reached nobody for a minute

      - alert: MessagesWaitToBeStored
        expr: max(kodama_ingest_queue_age_seconds) > 10 or max(kodama_ingest_queue_frames) > 1000
        for: 1m
        labels: {severity: page}
        annotations:
          summary: Acknowledged messages have waited to be stored for a minute

      - alert: SendersAreTurnedAway
        expr: sum(rate(kodama_messages_refused_total{reason="busy"}[1m])) > 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $value | humanize }} messages a second are answered 'busy'"

      - alert: CommitsAreSlow
        expr: histogram_quantile(0.99, sum by (le) (rate(kodama_worker_commit_seconds_bucket[5m]))) > 0.5
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: One transaction in a hundred takes {{ $value | humanizeDuration }} or longer

      - alert: DeliveryIsSlow
        expr: histogram_quantile(0.99, sum by (le) (rate(kodama_commit_to_delivery_seconds_bucket[5m]))) > 0.5
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: One message in a hundred takes {{ $value | humanizeDuration }} or longer from its commit to its readers

      - alert: MessageParked
        expr: sum(increase(kodama_messages_parked_total[10m])) > 0
        labels: {severity: ticket}
        annotations:
          summary: A message could not be stored and lies in kodama.dead

      - alert: FollowerFallsBehind
        expr: kodama_follower_behind > 1000 and delta(kodama_follower_behind[30m]) >= 0
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value | humanize }} messages behind with {{ $labels.follower }}, and does not catch up"

  - name: connections
    rules:
      - alert: ClientsReconnect
        expr: >
          sum(rate(kodama_gateway_opened_total[5m])) > 5
          and sum(increase(kodama_gateway_opened_total[5m])) > 0.5 * sum(kodama_gateway_connections)
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: Half of all clients, or more, have connected anew within five minutes

      - alert: ClientsReadTooSlowly
        expr: sum(increase(kodama_gateway_slow_closes_total[10m])) > 10 + 0.01 * sum(kodama_gateway_connections)
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value | humanize }} connections were closed in ten minutes because they read too slowly"

  - name: parts
    rules:
      # Ignores targets that were never up. The PostgreSQL and Redis exporters stay `up` while their service is down.
      - alert: PartIsDown
        expr: >
          up == 0 and max_over_time(up[1d]) == 1
          or pg_up == 0 and max_over_time(pg_up[1d]) == 1
          or redis_up == 0 and max_over_time(redis_up[1d]) == 1
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }} {{ $labels.instance }} does not answer"

      - alert: RoleIsGone
        expr: sum by (job) (up{job=~"gateway|api|worker"}) == 0 and sum by (job) (max_over_time(up[1d])) > 0
        for: 30s
        labels: {severity: page}
        annotations:
          summary: No {{ $labels.job }} is left

      - alert: PostgresIsGone
        expr: max(pg_up) == 0 and max(max_over_time(pg_up[1d])) == 1
        for: 30s
        labels: {severity: page}
        annotations:
          summary: No PostgreSQL answers, so messages wait and there is no history

      - alert: RedisIsGone
        expr: max(redis_up) == 0 and max(max_over_time(redis_up[1d])) == 1
        for: 30s
        labels: {severity: page}
        annotations:
          summary: No Redis answers, so messages are late, and end after half an hour

      - alert: FilesAreAway
        expr: >
          sum(increase(kodama_files_calls_total{outcome="away"}[3m])) > 2
          unless sum(increase(kodama_files_calls_total{outcome="answered"}[3m])) > 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: The store of files has answered nothing for minutes

      - alert: StandbyIsBehind
        expr: max(kodama_standby_lag_seconds) > 10
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: A standby of the database is {{ $value | humanizeDuration }} behind

      - alert: BrokerDiskFills
        expr: rabbitmq_disk_space_available_bytes - rabbitmq_disk_space_available_limit_bytes < 2e9
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} takes no more messages when its disk has {{ $value | humanize1024 }}B less"

      - alert: DiskFills
        expr: >
          node_filesystem_avail_bytes{fstype!~"tmpfs|ramfs|overlay|squashfs"} / node_filesystem_size_bytes < 0.1
          or predict_linear(node_filesystem_avail_bytes{fstype!~"tmpfs|ramfs|overlay|squashfs"}[6h], 86400) < 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.mountpoint }} of {{ $labels.instance }} is nearly full, or will be within a day"

      - alert: FilesRunOutOfRoom
        expr: >
          max(kodama_files_stored_bytes) / max(kodama_files_quota_bytes > 0) > 0.9
          or max(1 - kodama_disk_free_bytes / kodama_disk_total_bytes) > 0.9
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the room for files, or of the disk of the data folder, is taken"

      - alert: BackgroundJobFails
        expr: increase(kodama_job_failures_total[10m]) > 0
        for: 12m
        labels: {severity: ticket}
        annotations:
          summary: The background job {{ $labels.job_name }} of {{ $labels.instance }} keeps failing

      - alert: CertificateExpires
        expr: probe_ssl_earliest_cert_expiry - time() < 14 * 86400
        labels: {severity: ticket}
        annotations:
          summary: The certificate of {{ $labels.instance }} ends in {{ $value | humanizeDuration }}
