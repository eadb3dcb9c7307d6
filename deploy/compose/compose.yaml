# A whole Kodama with everything it needs, able to lose any part:
#
#   cd deploy/compose && docker compose up --build      chat at http://localhost:3000, API at http://localhost:8080
#   docker compose --profile small up --build           one of each, for a laptop
#
# Needs Docker Compose 2.20 or newer. Passwords are made when it starts for the first time: see `secrets`. Ports are in
# .env; how to run it for others stands in docs/operations.md. The services read the configuration files of ../nginx,
# ../postgres, ../prometheus, ../rabbitmq and ../redis, which ./kodama cluster runs too.
name: kodama

# Nobody is root or can become it, and nothing can be written but what a service must write. What lives in memory lies in /tmp,
# which is open to everybody in every image: Docker on Debian 12 and older forgets the `mode` of other folders.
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

x-build: &build
  context: ../..
  dockerfile: deploy/image/Dockerfile

x-kodama: &kodama
  <<: *confined
  image: kodama
  build: *build
  user: "10001:10001"
  tmpfs: ["/tmp:mode=1777"]
  # Longer than gateway.drain, in which clients are sent elsewhere.
  stop_grace_period: 45s
  mem_limit: 768m
  # All that servers keep: the signing keys, which they share, files, and for each API server its search index.
  volumes: ["keys:/data", "servers-secrets:/secrets:ro"]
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
  # The memory above is for this many threads, however many processors there are.
  KODAMA_JAVA_OPTS: -XX:ActiveProcessorCount=2
  # What is not there in the small profile is looked for in vain, and the next one is taken.
  KODAMA_DB_URL: jdbc:postgresql://postgres-1,postgres-2/kodama?targetServerType=primary&hostRecheckSeconds=1
  KODAMA_DB_READ_URL: jdbc:postgresql://postgres-1,postgres-2/kodama?targetServerType=secondary&hostRecheckSeconds=1
  KODAMA_REDIS_URL: redis-sentinel://sentinel-1:26379,sentinel-2:26379,sentinel-3:26379#kodama
  KODAMA_RABBIT_URLS: amqp://rabbitmq-1:5672,amqp://rabbitmq-2:5672,amqp://rabbitmq-3:5672

# Servers sign in everywhere as `kodama`, who may do no more than they need.
x-settings: &settings
  <<: *places
  KODAMA_DB_PASSWORD_FILE: /secrets/db-password
  KODAMA_REDIS_PASSWORD_FILE: /secrets/redis-password
  KODAMA_RABBIT_PASSWORD_FILE: /secrets/rabbitmq-password
  # New files go there; the folder above has those of installations that had no store yet.
  KODAMA_FILES_S3_ENDPOINT: http://s3:8080
  KODAMA_FILES_S3_BUCKET: kodama-files
  KODAMA_FILES_S3_ACCESS_KEY_FILE: /secrets/s3-access-key
  KODAMA_FILES_S3_SECRET_KEY_FILE: /secrets/s3-secret-key
  # Where the messages lie, if it is said in .env; otherwise in PostgreSQL.
  KODAMA_CASSANDRA_NODES: ${KODAMA_CASSANDRA_NODES:-}
  # Nginx: nobody else reaches the servers.
  KODAMA_HTTP_TRUSTED_PROXIES: 10.0.0.0/8,172.16.0.0/12,192.168.0.0/16

x-postgres: &postgres
  <<: *confined
  image: postgres:18.6
  user: postgres
  tmpfs: ["/tmp:mode=1777", "/var/run/postgresql:mode=1777"]
  mem_limit: 1g
  shm_size: 256m
  # Fast: open transactions are rolled back.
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
  # It listens once it has started. (RabbitMQ's own checks start an Erlang each time, and take seconds of a processor.)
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
  # What it writes goes to /tmp; over /data lies a folder in memory only so that it does not become a volume.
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

# Three of them agree on which Redis is used.
x-sentinel: &sentinel
  <<: *redis
  mem_limit: 64m
  volumes: ["redis-secrets:/secrets:ro", "./sentinel.sh:/etc/kodama/sentinel.sh:ro"]
  command: [sh, /etc/kodama/sentinel.sh]
  depends_on:
    redis-1: {condition: service_healthy}
  healthcheck: {test: [CMD, redis-cli, -p, "26379", ping], interval: 5s, timeout: 3s, retries: 5}

services:

  # Makes each password once. Whoever needs one finds it in a volume that holds his own and no other.
  secrets:
    <<: *confined
    profiles: [full, small]
    restart: "no"
    image: kodama
    build: *build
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
      - s3-secrets:/secrets/s3
      - servers-secrets:/secrets/servers
      # Belongs to whoever may write where it is first seen.
      - files:/data

  postgres-1:
    <<: *postgres
    profiles: [full, small]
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

  # Follows the first one, answers for history, and can take its place: see "Losing any part" in docs/operations.md.
  postgres-2:
    <<: *postgres
    profiles: [full]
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
    profiles: [full]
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
    profiles: [full]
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
    profiles: [full]
    hostname: rabbitmq-3
    volumes:
      - rabbitmq-3:/var/lib/rabbitmq
      - *rabbitmq-secrets
      - *rabbitmq-conf
      - *rabbitmq-43
      - *rabbitmq-user
      - *rabbitmq-nodes
      - *rabbitmq-start

  # Alone: told of others, it would look for them for a minute before it starts. What it keeps is its own, as a node that was
  # alone before does not join the others, who then make a cluster without it.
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
    profiles: [full, small]
    command:
      - sh
      - /etc/kodama/start.sh
      - /etc/kodama/redis.conf
      - --replica-announce-ip
      - redis-1

  redis-2:
    <<: *redis
    profiles: [full]
    command:
      - sh
      - /etc/kodama/start.sh
      - /etc/kodama/redis.conf
      - --replica-announce-ip
      - redis-2
      - --replicaof
      - redis-1
      - "6379"

  sentinel-1: {<<: *sentinel, profiles: [full, small]}
  sentinel-2: {<<: *sentinel, profiles: [full]}
  sentinel-3: {<<: *sentinel, profiles: [full]}

  # Keeps the messages, where .env says so. One node, which bears no loss: three belong on machines of their own. ScyllaDB does as well.
  cassandra:
    <<: *confined
    profiles: [cassandra]
    image: cassandra:5.0.9
    user: cassandra
    # It unpacks native libraries there, and does not start without them.
    tmpfs: ["/tmp:mode=1777,exec"]
    mem_limit: 3g
    stop_grace_period: 60s
    # Without the image's own start, which writes into its configuration.
    entrypoint: [cassandra, -f]
    environment:
      CASSANDRA_LOG_DIR: /tmp
      MAX_HEAP_SIZE: 1G
      # Otherwise it takes a quarter of the machine's memory, whatever the container may have.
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

  # What people send as files. Any other store that speaks S3 does as well: see "Files" in docs/operations.md.
  s3:
    <<: *confined
    profiles: [full, small]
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

  # Brings the schema up to date before servers of a new version come: the only one who knows its owner's password.
  migrate:
    <<: *kodama
    profiles: [full, small]
    restart: "no"
    command: [migrate]
    environment: {<<: *places, KODAMA_DB_USER: kodama_owner, KODAMA_DB_PASSWORD_FILE: /secrets/password}
    volumes: ["owner-secrets:/secrets:ro"]
    healthcheck: {disable: true}
    depends_on:
      postgres-1: {condition: service_healthy}

  gateway-1:
    <<: *kodama
    profiles: [full, small]
    environment: {<<: *settings, KODAMA_ROLES: gateway, KODAMA_SERVER_NAME: gateway-1}
    networks: {inner: {aliases: [gateway]}}
    extends: &sockets {file: sockets.yaml, service: "${KODAMA_SOCKETS:+chosen-}sockets"}

  gateway-2:
    <<: *kodama
    profiles: [full]
    environment: {<<: *settings, KODAMA_ROLES: gateway, KODAMA_SERVER_NAME: gateway-2}
    networks: {inner: {aliases: [gateway]}}
    extends: *sockets

  api-1:
    <<: *kodama
    profiles: [full, small]
    environment: {<<: *settings, KODAMA_ROLES: api, KODAMA_SERVER_NAME: api-1}
    networks: {inner: {aliases: [api]}}

  api-2:
    <<: *kodama
    profiles: [full]
    environment: {<<: *settings, KODAMA_ROLES: api, KODAMA_SERVER_NAME: api-2}
    networks: {inner: {aliases: [api]}}

  worker-1:
    <<: *kodama
    profiles: [full, small]
    environment: {<<: *settings, KODAMA_ROLES: worker, KODAMA_SERVER_NAME: worker-1}

  worker-2:
    <<: *kodama
    profiles: [full]
    environment: {<<: *settings, KODAMA_ROLES: worker, KODAMA_SERVER_NAME: worker-2}

  # Notifies people who are not connected.
  push:
    <<: *kodama
    profiles: [full, small]
    environment: {<<: *settings, KODAMA_ROLES: push, KODAMA_SERVER_NAME: push-1}
    networks: [inner, outside]

  nginx:
    <<: *confined
    profiles: [full, small]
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

  prometheus:
    <<: *confined
    profiles: [full, small]
    image: prom/prometheus:v3.15.1
    user: nobody
    mem_limit: 1g
    cpus: 1
    networks: [inner, outside]
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=30d
    ports: ["127.0.0.1:${PROMETHEUS_PORT:-9090}:9090"]
    volumes:
      - prometheus:/prometheus
      - ../prometheus/prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ../prometheus/alerts.yml:/etc/prometheus/alerts.yml:ro
      - ./targets.yml:/etc/prometheus/targets.yml:ro
    healthcheck:
      test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:9090/-/healthy"]
      interval: 15s
      timeout: 3s
      retries: 3

  # What PostgreSQL and Redis say of themselves, for Prometheus.
  postgres-exporter:
    <<: *confined
    profiles: [full, small]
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
    profiles: [full, small]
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
    profiles: [full, small]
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
  # Where the parts speak with each other; nothing in it can be reached from outside, nor reaches out.
  inner:
    internal: true
  outside: {}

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
  s3-secrets:
  servers-secrets:
