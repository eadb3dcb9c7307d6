paths:
  /stats:
    get:
      operationId: getStats
      x-permission: admin_read
      tags: [administration]
      summary: Get server statistics
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: Statistics for the whole installation, except `connections`, which counts only the responding process.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Stats"}
              examples:
                stats:
                  value:
                    service: kodama
                    version: 0.6.0-SNAPSHOT
                    total_messages: 1204
                    active_rooms: 17
                    online_users: 9
                    connections: 11
                    timestamp: "2026-05-01T12:00:00.123Z"
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/health:
    get:
      operationId: getHealthProblems
      x-permission: admin_read
      tags: [administration]
      summary: List the problems that health checks found
      description: Every process runs its checks once a minute. The list is empty if all of them pass.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - name: language
          in: query
          description: The language of the texts. A BCP 47 tag. The server uses the closest language that it has, or else English.
          schema: {type: string, default: en}
      responses:
        "200":
          description: The current problems of all processes, critical ones first.
          content:
            application/json:
              schema:
                type: object
                description: The results of the health checks of all processes.
                required: [problems]
                properties:
                  problems:
                    type: array
                    description: Critical problems come first. Empty if all checks pass.
                    items:
                      type: object
                      required: [check, code, severity, process_id, since, summary, detail, cause, remedy]
                      properties:
                        check: {type: string, description: "`disk`, `backup`, `certificate`, `config`, `requirements`, `ownership`, `message_loss`, `queue_policy`, `clock`, `jobs`, `skipped_items`, `email`, `mailbox`, `directory`, `sso_logout`, `search`, `scanner`, `model` or `backend_webhook`. Later releases may add checks."}
                        code: {type: string, description: "Identifies the problem, such as `disk_low`."}
                        severity: {type: string, enum: [warning, critical], description: A critical problem keeps users from chatting or loses their messages.}
                        process_id: {type: string, description: The `server.name` of the process that found it.}
                        since: {$ref: "#/components/schemas/Timestamp"}
                        summary: {type: string, description: "The problem, in one line."}
                        detail: {type: string, description: Figures or names. May be empty.}
                        cause: {type: string, description: An error message in English. May be empty.}
                        remedy: {type: string, description: How to fix the problem. Settings and commands are in backticks.}
              examples:
                one:
                  value:
                    problems:
                      - check: disk
                        code: disk_low
                        severity: warning
                        process_id: kodama-1
                        since: "2026-05-01T12:00:00.000Z"
                        summary: The disk is nearly full
                        detail: "Free space in /var/lib/kodama: 900 MB / 20,000 MB"
                        cause: ""
                        remedy: Free up space or enlarge the disk.
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/metrics:
    get:
      operationId: getOperations
      x-permission: admin_read
      tags: [administration]
      summary: Get process status and recent metrics
      description: |
        Returns one sample for every two seconds of the last 15 minutes, summed over all processes. Percentiles are computed from merged
        histogram buckets. A sample becomes available four to six seconds after its interval starts. To poll for new samples, pass the
        `timestamp` of the latest sample as `after`.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - name: after
          in: query
          description: Returns only samples after this time. By default, all retained samples are returned.
          schema: {$ref: "#/components/schemas/Timestamp"}
      responses:
        "200":
          description: The running processes, and the samples in chronological order.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Operations"}
              examples:
                one:
                  value:
                    timestamp: "2026-05-01T12:00:05.123Z"
                    interval_ms: 2000
                    processes:
                      - process_id: kodama-1
                        host: chat
                        roles: [gateway, api, worker, push]
                        version: 0.6.0-SNAPSHOT
                        ready: true
                        failing: []
                        started_at: "2026-05-01T11:00:00.000Z"
                        seen_at: "2026-05-01T12:00:04.010Z"
                        connections: 812
                        rooms: 340
                        outbox_bytes: 0
                        partitions: 8
                        cpu: 0.12
                        heap_used_bytes: 104857600
                        heap_max_bytes: 805306368
                        disk_free_bytes: 41200000000
                        disk_total_bytes: 64000000000
                        certificate_ends_at: null
                        backup_at: "2026-05-01T03:00:12.000Z"
                        oldest_backup_at: "2026-04-24T03:00:10.000Z"
                    samples:
                      - timestamp: "2026-05-01T12:00:02.000Z"
                        interval_ms: 2000
                        accepted: 120
                        stored: 120
                        duplicate: 0
                        delivered: 940
                        parked: 0
                        slow_closes: 0
                        reconciled: 0
                        refused: {rate_limited: 3}
                        connections: 812
                        outbox_bytes: 0
                        window_depth: 1
                        queue_depth: 2
                        queue_oldest_ms: 3
                        ingest_to_ack: {count: 120, p50_ms: 1.2, p95_ms: 3.4, p99_ms: 8.0}
                        ack_to_commit: {count: 120, p50_ms: 2.2, p95_ms: 5.4, p99_ms: 9.1}
                        commit_to_delivery: {count: 120, p50_ms: 0.8, p95_ms: 1.9, p99_ms: 4.0}
                        commit: null
                        batch_mean: 9.8
                        frame_mean: 4.1
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/usage:
    get:
      operationId: getUsage
      x-permission: admin_read
      tags: [administration]
      summary: Get daily usage statistics
      description: |
        Returns every day of a period that ends today, oldest first. Days are in UTC. A user is active on a day on which they sign in,
        refresh a session, are connected or send a message. Bots are not counted as users, but their messages are counted.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - {name: days, in: query, schema: {type: integer, minimum: 1, maximum: 366, default: 30}}
      responses:
        "200":
          description: The statistics.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/UsageStatistics"}
              examples:
                today:
                  value:
                    days: [{date: "2027-03-01", active_users: 42, messages: 1250, file_bytes: 73400320, database_bytes: 52428800}]
                    active_users: 42
                    complete: true
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /health/live:
    servers: [{url: /}]
    get:
      operationId: live
      x-permission: public
      tags: [operation]
      summary: Check liveness
      security: []
      responses:
        "200":
          description: The process is running.
          content:
            text/plain:
              schema: {type: string}
  /health/serving:
    servers: [{url: /}]
    get:
      operationId: serving
      x-permission: public
      tags: [operation]
      summary: Check whether a load balancer should use this process
      description: An outage of a shared service, such as PostgreSQL, Redis or RabbitMQ, does not fail this check.
      security: []
      responses:
        "200":
          description: The process accepts traffic.
          content:
            text/plain:
              schema: {type: string}
        "503":
          description: The body is `starting`, `draining`, or the name of a fault of this process, such as `disk`.
          content:
            text/plain:
              schema: {type: string}
  /health/ready:
    servers: [{url: /}]
    get:
      operationId: ready
      x-permission: public
      tags: [operation]
      summary: Check readiness
      description: |
        Reports the last known state of each dependency, which is at most a few seconds old. The request itself does not contact the
        dependencies.
      security: []
      responses:
        "200":
          description: All dependencies are available.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Health"}
              examples:
                ready:
                  value: {status: ready, checks: {database: true, ingest: true}}
        "503":
          description: A dependency is unavailable, or the process is shutting down.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Health"}
              examples:
                failing:
                  value: {status: not ready, checks: {database: false, ingest: true}}
  /metrics:
    servers: [{url: /}]
    get:
      operationId: metrics
      x-permission: public
      tags: [operation]
      summary: Get Prometheus metrics
      description: |
        Returns metrics in the Prometheus text format. By default, only the local machine has access, and in a cluster also direct
        connections from private networks. To change that, set `metrics.allow` (see `docs/reference/settings.md`). A request through a trusted proxy is checked against the client's
        address. A request through an untrusted proxy is rejected.
      security: []
      responses:
        "200":
          description: All metrics of this process.
          content:
            text/plain:
              schema: {type: string}
        "403":
          description: The client's address is not allowed.
          content:
            text/plain:
              schema: {type: string}
  /openapi.yaml:
    servers: [{url: /}]
    get:
      operationId: describe
      x-permission: public
      tags: [operation]
      summary: Get the OpenAPI specification
      security: []
      responses:
        "200":
          description: This specification in YAML.
          content:
            application/yaml:
              schema: {type: string, format: binary}
  /:
    servers: [{url: /}]
    get:
      operationId: webUi
      x-permission: public
      tags: [operation]
      summary: Get the web app
      security: []
      responses:
        "200":
          description: The web app's HTML page.
          content:
            text/html:
              schema: {type: string}

components:
  schemas:
    Stats:
      type: object
      required: [service, version, total_messages, active_rooms, online_users, connections, timestamp]
      properties:
        service: {type: string}
        version: {type: string}
        total_messages: {type: integer, format: int64, minimum: 0}
        active_rooms: {type: integer, format: int64, minimum: 0, description: The number of rooms with at least one message.}
        online_users: {type: integer, format: int64, minimum: 0}
        connections: {type: integer, format: int64, minimum: 0}
        timestamp: {$ref: "#/components/schemas/Timestamp"}
    Operations:
      type: object
      description: The state of each server process, and recent samples aggregated over all processes.
      required: [timestamp, interval_ms, processes, samples]
      properties:
        timestamp: {$ref: "#/components/schemas/Timestamp"}
        interval_ms: {type: integer, const: 2000, description: The duration of one sample.}
        processes:
          type: array
          items: {$ref: "#/components/schemas/Process"}
        samples:
          type: array
          description: Oldest first; covers at most the last 15 minutes.
          maxItems: 450
          items: {$ref: "#/components/schemas/Sample"}
    Process:
      type: object
      required: [process_id, host, roles, version, ready, failing, started_at, seen_at, connections, rooms, outbox_bytes,
        partitions, cpu, heap_used_bytes, heap_max_bytes, disk_free_bytes, disk_total_bytes, certificate_ends_at, backup_at, oldest_backup_at]
      properties:
        process_id: {type: string}
        host: {type: string}
        roles: {type: array, items: {type: string, enum: [gateway, api, worker, push]}}
        version: {type: string}
        ready: {type: boolean}
        failing: {type: array, items: {type: string}, description: "The unavailable dependencies, as reported by `/health/ready`."}
        started_at: {$ref: "#/components/schemas/Timestamp"}
        seen_at: {$ref: "#/components/schemas/Timestamp"}
        connections: {type: integer, format: int64, minimum: 0}
        rooms: {type: integer, format: int64, minimum: 0, description: The number of rooms with a connection on this process.}
        outbox_bytes: {type: integer, format: int64, minimum: 0}
        partitions: {type: integer, minimum: 0, description: The number of ingest log partitions that this process consumes.}
        cpu: {type: number, minimum: 0, maximum: 1, description: CPU usage as a fraction of the whole machine.}
        heap_used_bytes: {type: integer, format: int64, minimum: 0}
        heap_max_bytes: {type: integer, format: int64, minimum: 0}
        disk_free_bytes:
          type: [integer, "null"]
          format: int64
          minimum: 0
          description: Free space on the data directory's disk. Null in a cluster, where processes store no data.
        disk_total_bytes: {type: [integer, "null"], format: int64, minimum: 0}
        certificate_ends_at:
          description: When the TLS certificate expires. Null if the port does not use TLS.
          oneOf: [{$ref: "#/components/schemas/Timestamp"}, {type: "null"}]
        certificate_overdue_at:
          description: |
            When certificate renewal becomes overdue: a quarter of the certificate's lifetime before it expires, but at most 30 days
            before. Absent if the port does not use TLS.
          $ref: "#/components/schemas/Timestamp"
        backup_at:
          description: When the latest backup in `backup.dir` was created. Null if there is no backup or `backup.dir` is not set.
          oneOf: [{$ref: "#/components/schemas/Timestamp"}, {type: "null"}]
        oldest_backup_at:
          description: When the oldest remaining backup was created. Backups can still contain data that was deleted after this time.
          oneOf: [{$ref: "#/components/schemas/Timestamp"}, {type: "null"}]
        backup_keep_s:
          type: integer
          format: int64
          description: The retention period of backups (`backup.keep`), in seconds. Absent unless the server schedules its own backups.
    Sample:
      type: object
      description: "One interval, aggregated over all processes: counters for the interval and gauges at its end."
      required: [timestamp, interval_ms, accepted, stored, duplicate, delivered, parked, slow_closes, reconciled, refused,
        connections, outbox_bytes, window_depth, queue_depth, queue_oldest_ms, ingest_to_ack, ack_to_commit,
        commit_to_delivery, commit, batch_mean, frame_mean]
      properties:
        timestamp: {$ref: "#/components/schemas/Timestamp"}
        interval_ms: {type: integer, const: 2000}
        accepted: {type: integer, format: int64, minimum: 0}
        stored: {type: integer, format: int64, minimum: 0}
        duplicate: {type: integer, format: int64, minimum: 0}
        delivered: {type: integer, format: int64, minimum: 0, description: The number of message copies queued for recipients' connections.}
        parked: {type: integer, format: int64, minimum: 0}
        slow_closes: {type: integer, format: int64, minimum: 0}
        reconciled: {type: integer, format: int64, minimum: 0}
        refused: {type: object, additionalProperties: {type: integer, format: int64, minimum: 1}}
        connections: {type: integer, format: int64, minimum: 0}
        outbox_bytes: {type: integer, format: int64, minimum: 0}
        window_depth: {type: integer, format: int64, minimum: 0, description: The number of messages that are accepted but not yet durable.}
        queue_depth: {type: integer, format: int64, minimum: 0, description: The number of messages that are durable but not yet committed to the message store.}
        queue_oldest_ms: {type: integer, format: int64, minimum: 0}
        ingest_to_ack: {oneOf: [{$ref: "#/components/schemas/Hop"}, {type: "null"}]}
        ack_to_commit: {oneOf: [{$ref: "#/components/schemas/Hop"}, {type: "null"}]}
        commit_to_delivery: {oneOf: [{$ref: "#/components/schemas/Hop"}, {type: "null"}]}
        commit: {oneOf: [{$ref: "#/components/schemas/Hop"}, {type: "null"}]}
        batch_mean: {type: number, minimum: 0, description: The mean number of messages per database transaction.}
        frame_mean: {type: number, minimum: 0, description: The mean number of messages per batch written to the ingest log.}
    Hop:
      type: object
      description: The latency of one pipeline step. A sample has null instead if there were no measurements.
      required: [count, p50_ms, p95_ms, p99_ms]
      properties:
        count: {type: integer, format: int64, minimum: 1}
        p50_ms: {type: number, minimum: 0}
        p95_ms: {type: number, minimum: 0}
        p99_ms: {type: number, minimum: 0}
    UsageStatistics:
      type: object
      required: [days, active_users, complete]
      properties:
        days:
          type: array
          description: Oldest first, ending today.
          items:
            type: object
            description: One day in UTC. The sizes are absent before the server's first sample.
            required: [date, active_users, messages]
            properties:
              date: {type: string, format: date}
              active_users: {type: integer, minimum: 0}
              messages: {type: integer, minimum: 0, description: "The messages sent on this day, even if they were deleted later."}
              file_bytes: {type: integer, format: int64, description: The size of all uploaded files. Absent before the first sample.}
              database_bytes: {type: integer, format: int64, description: The size of the PostgreSQL database. Absent before the first sample.}
        active_users: {type: integer, minimum: 0, description: "The distinct active users of the period, without deleted users."}
        complete: {type: boolean, description: "False while messages remain to be counted, as after a large import."}
    Health:
      type: object
      required: [status, checks]
      properties:
        status: {enum: [ready, draining, not ready]}
        checks:
          type: object
          description: The availability of each dependency, by name.
          additionalProperties: {type: boolean}
