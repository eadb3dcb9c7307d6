# A highly available Kodama cluster with all its services:
#   cd deploy/compose && docker compose up --build    web app at http://localhost:3000, API at http://localhost:8080
#   docker compose --profile small up --build         one instance of each service, for a laptop
# Requires Docker Compose 2.24 or newer. Passwords are generated on the first start: see `secrets`. Settings go in
# .env: see .env.example and docs/install/docker.md. The services use the configuration files in ../nginx, ../postgres,
# ../prometheus, ../rabbitmq and ../redis, as does ./kodama cluster.
# The profile "" is active when none is selected, which makes `full` the default.
name: kodama

# Containers run as non-root users without privilege escalation, on a read-only file system. Temporary files go to
# /tmp, which is world-writable in every image, because Docker on Debian 12 and older ignores the tmpfs `mode`.
x-confined: &confined
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  pids_limit: 1000
  logging:
    driver: json-file
    options: {max-size: 20m, max-file: "3"}
  networks: [inner]

x-kodama: &kodama
  <<: *confined
  # The service `secrets` builds the image.
  image: kodama
  pull_policy: never
  user: "10001:10001"
  tmpfs: ["/tmp:mode=1777"]
  # Longer than gateway.drain, during which clients move to other gateways.
  stop_grace_period: 45s
  mem_limit: 768m

x-server: &server
  <<: *kodama
  env_file: [{path: .env, required: false}]
  # API servers and push call other systems. Any role may export traces or use an external Cassandra.
  networks: [inner, outside]
  extra_hosts: ["host.docker.internal:host-gateway"]
  # The servers' persistent data: the shared signing keys, files, and each API server's search index.
  volumes: ["keys:/data", "servers-secrets:/secrets:ro", "./config:/config:ro"]
  command: [run]
  depends_on:
    migrate: {condition: service_completed_successfully}
    rabbitmq: {condition: service_healthy, required: false}
    rabbitmq-1: {condition: service_healthy, required: false}
    rabbitmq-2: {condition: service_healthy, required: false}
    rabbitmq-3: {condition: service_healthy, required: false}
    sentinel-1: {condition: service_healthy}
    cassandra: {condition: service_healthy, required: false}

x-places: &places
  KODAMA_COMPOSITION: cluster
  KODAMA_FILES_DIR: /data/files
  # The memory limit above assumes this many threads, regardless of the number of CPUs.
  KODAMA_JAVA_OPTS: -XX:ActiveProcessorCount=2
  # Hosts that are absent in the small profile are skipped.
  KODAMA_DB_URL: jdbc:postgresql://postgres-1,postgres-2/kodama?targetServerType=primary&hostRecheckSeconds=1
  KODAMA_DB_READ_URL: jdbc:postgresql://postgres-1,postgres-2/kodama?targetServerType=secondary&hostRecheckSeconds=1
  KODAMA_REDIS_URL: redis-sentinel://sentinel-1:26379,sentinel-2:26379,sentinel-3:26379#kodama
  KODAMA_RABBIT_URLS: amqp://rabbitmq-1:5672,amqp://rabbitmq-2:5672,amqp://rabbitmq-3:5672

# Servers authenticate to every service as the least-privileged user `kodama`. These values override .env, unless they
# refer to its variables.
x-settings: &settings
  <<: *places
  KODAMA_JAVA_OPTS: -XX:ActiveProcessorCount=2 ${KODAMA_JAVA_OPTS:-}
  # Only Compose reads these. The servers would report them as unknown settings.
  KODAMA_BIND: ""
  KODAMA_UI_PORT: ""
  KODAMA_API_PORT: ""
  KODAMA_SOCKETS: ""
  KODAMA_DB_PASSWORD_FILE: /secrets/db-password
  KODAMA_REDIS_PASSWORD_FILE: /secrets/redis-password
  KODAMA_RABBIT_PASSWORD_FILE: /secrets/rabbitmq-password
  # New files go to S3. The directory above holds the files of installations that predate it.
  KODAMA_FILES_S3_ENDPOINT: ${KODAMA_FILES_S3_ENDPOINT-http://s3:8080}
  KODAMA_FILES_S3_BUCKET: ${KODAMA_FILES_S3_BUCKET-kodama-files}
  KODAMA_FILES_S3_ACCESS_KEY_FILE: ${KODAMA_FILES_S3_ACCESS_KEY_FILE-/secrets/s3-access-key}
  KODAMA_FILES_S3_SECRET_KEY_FILE: ${KODAMA_FILES_S3_SECRET_KEY_FILE-/secrets/s3-secret-key}
  # Messages are stored in Cassandra if .env sets this, otherwise in PostgreSQL.
  KODAMA_CASSANDRA_NODES: ${KODAMA_CASSANDRA_NODES:-}
  # Calls use the relay if .env sets its URLs.
  KODAMA_CALLS_TURN_URLS: ${KODAMA_CALLS_TURN_URLS:-}
  KODAMA_CALLS_TURN_SECRET_FILE: ${KODAMA_CALLS_TURN_SECRET_FILE-/secrets/turn-secret}
  # The servers publish no ports, so clients reach them only through Nginx.
  KODAMA_HTTP_TRUSTED_PROXIES: ${KODAMA_HTTP_TRUSTED_PROXIES-10.0.0.0/8,172.16.0.0/12,192.168.0.0/16}

x-postgres: &postgres
  <<: *confined
  image: postgres:18.6
  user: postgres
  tmpfs: ["/tmp:mode=1777", "/var/run/postgresql:mode=1777"]
  mem_limit: 1g
  shm_size: 256m
  # Fast shutdown: open transactions are rolled back.
  stop_signal: SIGINT
  stop_grace_period: 60s
  healthcheck: {test: [CMD, pg_isready, -q, -h, 127.0.0.1], interval: 5s, timeout: 3s, retries: 5, start_period: 60s}

x-rabbitmq: &rabbitmq
  <<: *confined
  image: rabbitmq:4.3.6
  user: rabbitmq
  tmpfs: ["/tmp:mode=1777"]
  mem_limit: 1536m
  stop_grace_period: 60s
  command: [sh, /etc/kodama/rabbitmq.sh]
  environment: {RABBITMQ_CONFIG_FILE: /secrets/user}
  depends_on: &secrets
    secrets: {condition: service_completed_successfully}
  # The port opens when startup is complete. RabbitMQ's own health checks start an Erlang VM each time, which takes
  # seconds of CPU.
  healthcheck:
    test: [CMD, bash, -c, "exec 3<>/dev/tcp/127.0.0.1/5672"]
    interval: 5s
    timeout: 3s
    retries: 5
    start_period: 180s

x-redis: &redis
  <<: *confined
  image: redis:8.10.2
  user: redis
  # Redis writes to /tmp. The tmpfs on /data only prevents an anonymous volume.
  working_dir: /tmp
  tmpfs: ["/tmp:mode=1777", /data]
  mem_limit: 512m
  cpus: 1
  depends_on: *secrets
  volumes: ["redis-secrets:/secrets:ro", "../redis:/etc/kodama:ro"]
  environment:
    KODAMA_REDIS_PASSWORD_FILE: /secrets/password
    KODAMA_REDIS_REPLICA_PASSWORD_FILE: /secrets/replica-password
    KODAMA_REDIS_MONITOR_PASSWORD_FILE: /secrets/monitor-password
    KODAMA_REDIS_ADMIN_PASSWORD_FILE: /secrets/admin-password
  healthcheck: {test: [CMD, redis-cli, ping], interval: 5s, timeout: 3s, retries: 5}

# Three Sentinels elect the primary Redis.
x-sentinel: &sentinel
  <<: *redis
  mem_limit: 64m
  volumes: ["redis-secrets:/secrets:ro", "./sentinel.sh:/etc/kodama/sentinel.sh:ro"]
  command: [sh, /etc/kodama/sentinel.sh]
  depends_on:
    redis-1: {condition: service_healthy}
  healthcheck: {test: [CMD, redis-cli, -p, "26379", ping], interval: 5s, timeout: 3s, retries: 5}

services:

  # Generates each password once. Each service mounts a volume that holds only the passwords it needs.
  secrets:
    <<: *confined
    profiles: ["", full, small]
    restart: "no"
    image: kodama
    build: {context: ../.., dockerfile: deploy/image/Dockerfile}
    user: "10001:10001"
    mem_limit: 64m
    entrypoint: [sh, /etc/kodama/secrets.sh]
    command: []
    healthcheck: {disable: true}
    volumes:
      - ./secrets.sh:/etc/kodama/secrets.sh:ro
      - grafana-secrets:/secrets/grafana
      - owner-secrets:/secrets/owner
      - postgres-secrets:/secrets/postgres
      - rabbitmq-secrets:/secrets/rabbitmq
      - redis-secrets:/secrets/redis
      - relay-secrets:/secrets/relay
      - s3-secrets:/secrets/s3
      - servers-secrets:/secrets/servers
      # The volume takes its owner from the first container that mounts it.
      - files:/data

  postgres-1:
    <<: *postgres
    profiles: ["", full, small]
    depends_on: *secrets
    command: [postgres, -c, config_file=/etc/postgresql/postgresql.conf]
    environment:
      POSTGRES_DB: kodama
      POSTGRES_PASSWORD_FILE: /secrets/superuser-password
      KODAMA_DB_OWNER_PASSWORD_FILE: /secrets/owner-password
      KODAMA_DB_PASSWORD_FILE: /secrets/password
      POSTGRES_INITDB_ARGS: --data-checksums --locale=C --encoding=UTF8
    volumes:
      - postgres-1:/var/lib/postgresql
      - postgres-secrets:/secrets:ro
      - ../postgres/postgresql.conf:/etc/postgresql/postgresql.conf:ro
      - ../postgres/roles.sql:/docker-entrypoint-initdb.d/10-roles.sql:ro
      - ./roles.sh:/docker-entrypoint-initdb.d/20-roles.sh:ro

  # A streaming standby that serves history reads and can be promoted. See docs/admin/high-availability.md.
  postgres-2:
    <<: *postgres
    profiles: ["", full]
    depends_on:
      postgres-1: {condition: service_healthy}
    entrypoint: [sh, /etc/kodama/standby.sh]
    command: [-c, config_file=/etc/postgresql/postgresql.conf]
    volumes:
      - postgres-2:/var/lib/postgresql
      - postgres-secrets:/secrets:ro
      - ../postgres/postgresql.conf:/etc/postgresql/postgresql.conf:ro
      - ./standby.sh:/etc/kodama/standby.sh:ro

  rabbitmq-1:
    <<: *rabbitmq
    profiles: ["", full]
    hostname: rabbitmq-1
    volumes:
      - rabbitmq-1:/var/lib/rabbitmq
      - &rabbitmq-secrets rabbitmq-secrets:/secrets:ro
      - &rabbitmq-conf ../rabbitmq/rabbitmq.conf:/etc/rabbitmq/conf.d/20-rabbitmq.conf:ro
      - &rabbitmq-43 ../rabbitmq/rabbitmq-4.3.conf:/etc/rabbitmq/conf.d/25-rabbitmq-4.3.conf:ro
      - &rabbitmq-user ../rabbitmq/kodama.conf:/etc/rabbitmq/conf.d/30-kodama.conf:ro
      - &rabbitmq-nodes ./rabbitmq-nodes.conf:/etc/rabbitmq/conf.d/40-nodes.conf:ro
      - &rabbitmq-start ./rabbitmq.sh:/etc/kodama/rabbitmq.sh:ro

  rabbitmq-2:
    <<: *rabbitmq
    profiles: ["", full]
    hostname: rabbitmq-2
    volumes:
      - rabbitmq-2:/var/lib/rabbitmq
      - *rabbitmq-secrets
      - *rabbitmq-conf
      - *rabbitmq-43
      - *rabbitmq-user
      - *rabbitmq-nodes
      - *rabbitmq-start

  rabbitmq-3:
    <<: *rabbitmq
    profiles: ["", full]
    hostname: rabbitmq-3
    volumes:
      - rabbitmq-3:/var/lib/rabbitmq
      - *rabbitmq-secrets
      - *rabbitmq-conf
      - *rabbitmq-43
      - *rabbitmq-user
      - *rabbitmq-nodes
      - *rabbitmq-start

  # A standalone node, because with peers configured it would search for them for a minute. It has a separate volume,
  # because a node that ran alone does not join the others, which would then form a cluster without it.
  rabbitmq:
    <<: *rabbitmq
    profiles: [small]
    hostname: rabbitmq-1
    networks: {inner: {aliases: [rabbitmq-1]}}
    volumes:
      - rabbitmq:/var/lib/rabbitmq
      - *rabbitmq-secrets
      - *rabbitmq-conf
      - *rabbitmq-43
      - *rabbitmq-user
      - *rabbitmq-start

  redis-1:
    <<: *redis
    profiles: ["", full, small]
    command:
      - sh
      - /etc/kodama/start.sh
      - /etc/kodama/redis.conf
      - --replica-announce-ip
      - redis-1

  redis-2:
    <<: *redis
    profiles: ["", full]
    command:
      - sh
      - /etc/kodama/start.sh
      - /etc/kodama/redis.conf
      - --replica-announce-ip
      - redis-2
      - --replicaof
      - redis-1
      - "6379"

  sentinel-1: {<<: *sentinel, profiles: ["", full, small]}
  sentinel-2: {<<: *sentinel, profiles: ["", full]}
  sentinel-3: {<<: *sentinel, profiles: ["", full]}

  # Stores messages if enabled in .env. A single node has no redundancy; run three on separate machines in production.
  # See docs/admin/cassandra.md.
  cassandra:
    <<: *confined
    profiles: [cassandra]
    image: cassandra:5.0.9
    user: cassandra
    # Cassandra extracts native libraries here and needs to execute them.
    tmpfs: ["/tmp:mode=1777,exec"]
    mem_limit: 3g
    stop_grace_period: 60s
    # Bypasses the image's entrypoint, which modifies the configuration files.
    entrypoint: [cassandra, -f]
    environment:
      CASSANDRA_LOG_DIR: /tmp
      MAX_HEAP_SIZE: 1G
      # The default is a quarter of the host's memory, regardless of the container limit.
      MAX_DIRECT_MEMORY_SIZE: 512M
      JVM_EXTRA_OPTS: -Dcassandra.config=file:///etc/kodama/cassandra.yaml -Dcassandra.storagedir=/var/lib/cassandra
    volumes:
      - cassandra:/var/lib/cassandra
      - ./cassandra.yaml:/etc/kodama/cassandra.yaml:ro
    healthcheck:
      test: [CMD, bash, -c, "exec 3<>/dev/tcp/$$(hostname)/9042"]
      interval: 5s
      timeout: 3s
      retries: 5
      start_period: 180s

  # Stores uploaded files. Any S3-compatible store works: see docs/admin/file-storage.md.
  s3:
    <<: *confined
    profiles: ["", full, small]
    image: andrewgaul/s3proxy:3.3.0
    user: "10001:10001"
    tmpfs: ["/tmp:mode=1777"]
    mem_limit: 512m
    depends_on: *secrets
    entrypoint: [java, -Xmx256m, -jar, /opt/s3proxy/s3proxy, --properties, /secrets/s3proxy.conf]
    volumes: ["files:/data", "s3-secrets:/secrets:ro"]
    healthcheck:
      test: [CMD, bash, -c, "exec 3<>/dev/tcp/127.0.0.1/8080"]
      interval: 5s
      timeout: 3s
      retries: 5
      start_period: 60s

  # Migrates the schema before the servers of a new version start. It is the only client with the schema owner's
  # password.
  migrate:
    <<: *kodama
    profiles: ["", full, small]
    restart: "no"
    command: [migrate]
    environment: {<<: *places, KODAMA_DB_USER: kodama_owner, KODAMA_DB_PASSWORD_FILE: /secrets/password}
    volumes: ["owner-secrets:/secrets:ro"]
    healthcheck: {disable: true}
    depends_on:
      postgres-1: {condition: service_healthy}

  gateway-1:
    <<: *server
    profiles: ["", full, small]
    environment: {<<: *settings, KODAMA_ROLES: gateway, KODAMA_SERVER_NAME: gateway-1}
    networks: {inner: {aliases: [gateway]}, outside: {}}
    extends: &sockets {file: sockets.yaml, service: "${KODAMA_SOCKETS:+chosen-}sockets"}

  gateway-2:
    <<: *server
    profiles: ["", full]
    environment: {<<: *settings, KODAMA_ROLES: gateway, KODAMA_SERVER_NAME: gateway-2}
    networks: {inner: {aliases: [gateway]}, outside: {}}
    extends: *sockets

  api-1:
    <<: *server
    profiles: ["", full, small]
    environment: {<<: *settings, KODAMA_ROLES: api, KODAMA_SERVER_NAME: api-1}
    networks: {inner: {aliases: [api]}, outside: {}}

  api-2:
    <<: *server
    profiles: ["", full]
    environment: {<<: *settings, KODAMA_ROLES: api, KODAMA_SERVER_NAME: api-2}
    networks: {inner: {aliases: [api]}, outside: {}}

  worker-1:
    <<: *server
    profiles: ["", full, small]
    environment: {<<: *settings, KODAMA_ROLES: worker, KODAMA_SERVER_NAME: worker-1}

  worker-2:
    <<: *server
    profiles: ["", full]
    environment: {<<: *settings, KODAMA_ROLES: worker, KODAMA_SERVER_NAME: worker-2}

  # Sends push notifications to users who are offline.
  push:
    <<: *server
    profiles: ["", full, small]
    environment: {<<: *settings, KODAMA_ROLES: push, KODAMA_SERVER_NAME: push-1}

  nginx:
    <<: *confined
    profiles: ["", full, small]
    image: nginx:1.30.6
    user: nginx
    entrypoint: [nginx, -p, /tmp/, -e, stderr, -c, /etc/nginx/nginx.conf]
    tmpfs: ["/tmp:mode=1777"]
    mem_limit: 512m
    extends: *sockets
    networks: [inner, outside]
    ports:
      - "${KODAMA_BIND:-127.0.0.1}:${KODAMA_UI_PORT:-3000}:3000"
      - "${KODAMA_BIND:-127.0.0.1}:${KODAMA_API_PORT:-8080}:8080"
    depends_on:
      gateway-1: {condition: service_healthy}
      api-1: {condition: service_healthy}
    volumes:
      - ../nginx/nginx.conf:/etc/nginx/nginx.conf:ro
      - ./nginx:/etc/nginx/place:ro
    healthcheck:
      test: [CMD, curl, -fsS, -o, /dev/null, "http://127.0.0.1:8080/health/live"]
      interval: 10s
      timeout: 3s
      retries: 3

  # A TURN relay for calls, if enabled in .env. See docs/install/turn-relay.md.
  relay:
    <<: *confined
    profiles: [relay]
    # Run the relay test before upgrading: 4.17.0 fails it over UDP.
    image: coturn/coturn:4.16.0
    user: nobody
    # The image's turnserver has this file capability and cannot be executed without it.
    cap_add: [NET_BIND_SERVICE]
    tmpfs: ["/tmp:mode=1777"]
    mem_limit: 512m
    networks: [relay]
    # Published on all addresses, because browsers connect without a proxy.
    ports: ["3478:3478/udp", "3478:3478/tcp"]
    depends_on: *secrets
    entrypoint: [sh, /etc/kodama/start.sh]
    command: --relay-threads=2 ${RELAY_OPTIONS:-}
    environment: {KODAMA_CALLS_TURN_SECRET_FILE: /secrets/secret}
    volumes: ["relay-secrets:/secrets:ro", "../coturn:/etc/kodama:ro"]
    healthcheck: {test: [CMD, bash, -c, "exec 3<>/dev/tcp/127.0.0.1/3478"], interval: 15s, timeout: 3s, retries: 3}

  prometheus:
    <<: *confined
    profiles: ["", full, small]
    image: prom/prometheus:v3.15.1
    user: nobody
    mem_limit: 1g
    cpus: 1
    networks: [inner, outside]
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=30d
      - --web.external-url=http://localhost:${PROMETHEUS_PORT:-9090}
      - --web.user-assets=/etc/prometheus/runbooks
    ports: ["127.0.0.1:${PROMETHEUS_PORT:-9090}:9090"]
    volumes:
      - prometheus:/prometheus
      - ../prometheus/prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ../prometheus/alerts.yml:/etc/prometheus/alerts.yml:ro
      - ../prometheus/runbooks:/etc/prometheus/runbooks:ro
      - ./targets.yml:/etc/prometheus/targets.yml:ro
    healthcheck:
      test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:9090/-/healthy"]
      interval: 15s
      timeout: 3s
      retries: 3

  # Prometheus exporters for PostgreSQL and Redis.
  postgres-exporter:
    <<: *confined
    profiles: ["", full, small]
    image: prometheuscommunity/postgres-exporter:v0.20.1
    user: nobody
    mem_limit: 64m
    depends_on:
      postgres-1: {condition: service_healthy}
    environment:
      DATA_SOURCE_URI: postgres-1:5432/kodama?sslmode=disable
      DATA_SOURCE_USER: kodama_monitor
      DATA_SOURCE_PASS_FILE: /secrets/monitor-password
    volumes: ["postgres-secrets:/secrets:ro"]

  redis-exporter:
    <<: *confined
    profiles: ["", full, small]
    image: oliver006/redis_exporter:v1.97.0
    user: "59000:59000"
    mem_limit: 64m
    depends_on:
      redis-1: {condition: service_healthy}
    environment:
      REDIS_ADDR: ""
      REDIS_USER: monitor
      REDIS_PASSWORD_FILE: /secrets/exporter.json
    volumes: ["redis-secrets:/secrets:ro"]

  grafana:
    <<: *confined
    profiles: ["", full, small]
    image: grafana/grafana:13.2.4
    user: "472"
    mem_limit: 512m
    cpus: 1
    networks: [inner, outside]
    tmpfs: ["/tmp:mode=1777"]
    depends_on: *secrets
    ports: ["127.0.0.1:${GRAFANA_PORT:-3001}:3000"]
    environment:
      GF_SECURITY_ADMIN_PASSWORD__FILE: /secrets/admin-password
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
    volumes:
      - grafana:/var/lib/grafana
      - grafana-secrets:/secrets:ro
      - ../grafana/provisioning:/etc/grafana/provisioning:ro
      - ../grafana/dashboards:/etc/grafana/dashboards:ro
    healthcheck:
      test: [CMD, curl, -fsS, -o, /dev/null, "http://127.0.0.1:3000/api/health"]
      interval: 15s
      timeout: 3s
      retries: 3

networks:
  # The network between the services, with no inbound or outbound access.
  inner:
    internal: true
  # Outbound access and published ports. No database is attached to it.
  outside: {}
  # Keeps the TURN relay apart from all other services.
  relay: {}

volumes:
  cassandra:
  files:
  keys:
  postgres-1:
  postgres-2:
  rabbitmq:
  rabbitmq-1:
  rabbitmq-2:
  rabbitmq-3:
  prometheus:
  grafana:
  grafana-secrets:
  owner-secrets:
  postgres-secrets:
  rabbitmq-secrets:
  redis-secrets:
  relay-secrets:
  s3-secrets:
  servers-secrets:
