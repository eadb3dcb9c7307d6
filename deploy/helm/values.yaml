# You must set the service addresses, the public host name and the secret that holds the passwords. The chart does not
# include the services: run them with their operators or use managed ones. See docs/install/kubernetes.md.

image:
  repository: kodama
  # Defaults to the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# An existing secret with the keys db-password, redis-password, rabbitmq-password and keys.json. Add
# redis-sentinel-password if the Sentinels require a password.
secret: kodama

# Before an upgrade, a job migrates the schema as the role that owns it, so that servers need no DDL privileges. If
# disabled, the servers migrate the schema, and their role must own it.
migrate:
  enabled: true
  user: kodama_owner
  # An existing secret and the key that holds this role's password. Only the job can read it.
  secret: kodama-owner
  key: password

# Servers authenticate to every service as kodama. Override with the settings db.user, redis.user and rabbit.user.
services:
  # jdbc:postgresql://host:port/database
  database: ""
  # The JDBC URL of the standbys, if any. They serve history reads.
  databaseStandby: ""
  # redis://host:port, or redis-sentinel://host:port,host:port,host:port#name
  redis: ""
  # [amqp://host:port, …], all nodes
  rabbitmq: []
  # [host:port, …], contact points of a Cassandra or ScyllaDB cluster that stores the messages. If empty, PostgreSQL
  # stores them. The secret may have the key cassandra-password.
  cassandra: []

# Any setting from docs/reference/settings.md, by key: {ingest.partitions: 32, auth.admins: ada}
settings:
  # The proxies trusted to report the client address: the pods of the ingress controller or gateway, which are the only
  # ones that can reach the servers. If clients also connect from private addresses, list only your pod network, or
  # they can spoof their address.
  http.trusted-proxies: 10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,100.64.0.0/10,fc00::/7

# Storage for uploaded files: an S3-compatible store or a volume. With neither, uploads are disabled. With both, new
# files go to S3, and `kodama files move` migrates the existing ones.
files:
  # See docs/admin/file-storage.md.
  s3:
    bucket: ""
    # https://host; defaults to Amazon S3.
    endpoint: ""
    region: us-east-1
    # keys: s3-access-key, s3-secret-key and optionally s3-session-token in `secret`. For an IAM role: web-identity (IRSA),
    # container (EKS Pod Identity) or instance-profile; see serviceAccount.
    credentials: keys
    # Disk space on each API pod for uploads in progress.
    drafts: 10Gi
  # A PersistentVolumeClaim that all API pods can write to (ReadWriteMany).
  claim: ""

# The service account of the API pods, the only ones that use S3.
serviceAccount:
  create: false
  # The account to create (default: RELEASE-api), or an existing one.
  name: ""
  # For IRSA: {eks.amazonaws.com/role-arn: "arn:aws:iam::123456789012:role/kodama"}
  annotations: {}

# Expose the servers either through the Gateway API, with existing gateways that hold the certificate …
httpRoute:
  enabled: false
  host: ""
  # [{name: public, namespace: gateways}]
  gateways: []

# … or through an Ingress.
ingress:
  enabled: false
  className: ""
  host: ""
  # A secret with the TLS certificate.
  tlsSecret: ""
  # Proxies must allow WebSockets that stay open for hours. These annotations are for ingress-nginx, which is no longer
  # maintained; use the equivalents for your controller.
  annotations:
    nginx.ingress.kubernetes.io/proxy-read-timeout: "120"
    nginx.ingress.kubernetes.io/proxy-send-timeout: "120"
    nginx.ingress.kubernetes.io/proxy-body-size: "0"

# Holds the WebSocket connections. For sizing, see docs/install/requirements.md.
gateway:
  replicas: 2
  # How long a terminating pod may take to move its clients to other gateways.
  drainSeconds: 60
  resources:
    requests: {cpu: "1", memory: 1Gi}
    limits: {memory: 1Gi}
  autoscaling:
    enabled: false
    min: 2
    max: 20
    cpuPercent: 70
    # Target connections per pod. Requires kodama_gateway_connections as a pod metric from Prometheus Adapter; 0
    # disables it.
    connections: 20000

# Serves the REST API and the web app.
api:
  replicas: 2
  resources:
    requests: {cpu: 500m, memory: 768Mi}
    limits: {memory: 768Mi}
  autoscaling:
    enabled: false
    min: 2
    max: 10
    cpuPercent: 70

# Stores messages. Replicas beyond ingest.partitions are idle.
worker:
  replicas: 2
  resources:
    requests: {cpu: 500m, memory: 768Mi}
    limits: {memory: 768Mi}
  autoscaling:
    enabled: false
    min: 2
    max: 8
    cpuPercent: 70
    # With KEDA, workers also scale on the RabbitMQ queue length, read from Prometheus at this address.
    keda:
      enabled: false
      prometheus: ""
      # Target queued frames per worker. A frame holds up to a few hundred messages.
      frames: 50

# Sends push notifications to users who are offline.
push:
  replicas: 1
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 512Mi}

networkPolicy:
  enabled: true
  # Labels of the namespaces that may reach the servers: those of the gateway or ingress controller and of Prometheus.
  from:
    - {kubernetes.io/metadata.name: ingress-nginx}
    - {kubernetes.io/metadata.name: monitoring}
  # PostgreSQL, Redis, its Sentinels, RabbitMQ with and without TLS, and a trace collector. The ports of
  # services.cassandra are added, and API pods can also reach files.s3.endpoint. Add other ports as needed: typically
  # 587 for email, 443 for single sign-on, and 6432 for PgBouncer.
  servicePorts: [5432, 6379, 26379, 5671, 5672, 4318]

# For the Prometheus operator.
serviceMonitor:
  enabled: false
  labels: {}

nodeSelector: {}
tolerations: []
podAnnotations: {}
