# What must be said is where the services are, under which name people come, and which secret holds the passwords. The
# services are not part of the chart: run them by their operators or rent them; see README.md.

image:
  repository: kodama
  # The chart's appVersion, unless said otherwise.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# A secret that exists, with the keys db-password, redis-password, rabbitmq-password and keys.json. Add
# redis-sentinel-password if the Sentinels require a password.
secret: kodama

# Before servers of a new version come, a job brings the schema up to date as the role that owns it, so that servers need no
# right to change it. Turned off, the servers do so, and their own role must own the schema.
migrate:
  enabled: true
  user: kodama_owner
  # A secret that exists, and its key with that role's password; only the job sees it.
  secret: kodama-owner
  key: password

# Servers sign in everywhere as kodama; the settings db.user, redis.user and rabbit.user say otherwise.
services:
  # jdbc:postgresql://host:port/database
  database: ""
  # The same for its standbys, if there are any: they answer for history.
  databaseStandby: ""
  # redis://host:port, or redis-sentinel://host:port,host:port,host:port#name
  redis: ""
  # [amqp://host:port, …], all nodes
  rabbitmq: []
  # [host:port, …], some nodes of a Cassandra or ScyllaDB, to keep the messages there; without any PostgreSQL has all. The secret may
  # have the key cassandra-password.
  cassandra: []

# Any setting of docs/configuration.md, by its key: {ingest.partitions: 32, auth.admins: ada}
settings:
  # Who is believed where a request is from: the pods of the ingress controller or gateway, which alone reach the servers. If
  # people come from private addresses too, name the network of your pods only, or they can claim to be somebody else.
  http.trusted-proxies: 10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,100.64.0.0/10,fc00::/7

# Where the files lie that people send: in a store that speaks S3, or in a folder. Without either nobody can send files; with both,
# new ones go to the store, and `kodama files move` brings the others there.
files:
  # Its settings are those of files.s3 in docs/configuration.md.
  s3:
    bucket: ""
    # https://host; without one, Amazon's.
    endpoint: ""
    region: us-east-1
    # keys: s3-access-key, s3-secret-key and optionally s3-session-token in `secret`. For an IAM role: web-identity (IRSA),
    # container (EKS Pod Identity) or instance-profile; see serviceAccount.
    credentials: keys
    # How much may be on its way there at the same time, on the disk of each API pod.
    drafts: 10Gi
  # A PersistentVolumeClaim that all API pods may write to (ReadWriteMany).
  claim: ""

# The service account of the API pods, the only ones that use S3.
serviceAccount:
  create: false
  # The account to create (default: RELEASE-api), or an existing one.
  name: ""
  # For IRSA: {eks.amazonaws.com/role-arn: "arn:aws:iam::123456789012:role/kodama"}
  annotations: {}

# How people reach it. Either by the Gateway API, at gateways that stand already, which also hold the certificate …
httpRoute:
  enabled: false
  host: ""
  # [{name: public, namespace: gateways}]
  gateways: []

# … or by an Ingress.
ingress:
  enabled: false
  className: ""
  host: ""
  # A secret with the certificate.
  tlsSecret: ""
  # Sockets live for hours: whatever stands before them must let them. These are for ingress-nginx, which is not maintained any
  # more; see how your controller says the same.
  annotations:
    nginx.ingress.kubernetes.io/proxy-read-timeout: "120"
    nginx.ingress.kubernetes.io/proxy-send-timeout: "120"
    nginx.ingress.kubernetes.io/proxy-body-size: "0"

# Holds the sockets. Sizes are from docs/operations.md.
gateway:
  replicas: 2
  # How long clients may be sent elsewhere before a pod ends.
  drainSeconds: 60
  resources:
    requests: {cpu: "1", memory: 1Gi}
    limits: {memory: 1Gi}
  autoscaling:
    enabled: false
    min: 2
    max: 20
    cpuPercent: 70
    # Connections of one pod. Needs kodama_gateway_connections as a metric of pods, from Prometheus Adapter; 0 does without.
    connections: 20000

# Answers REST and serves the page.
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

# Stores messages. More of them than ingest.partitions have nothing to do.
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
    # With KEDA workers also follow what waits in RabbitMQ, as Prometheus at this address knows it.
    keda:
      enabled: false
      prometheus: ""
      # Frames that wait for one worker, some hundred messages each at most.
      frames: 50

# Notifies people who are not connected.
push:
  replicas: 1
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 512Mi}

networkPolicy:
  enabled: true
  # Who may reach the servers: the namespaces of the gateway or ingress controller and of Prometheus, by their labels.
  from:
    - {kubernetes.io/metadata.name: ingress-nginx}
    - {kubernetes.io/metadata.name: monitoring}
  # PostgreSQL, Redis, its Sentinels, RabbitMQ with and without TLS, and a collector of traces. The ports of services.cassandra
  # are added, and API pods also reach files.s3.endpoint. Add 6432 for PgBouncer on its default port.
  servicePorts: [5432, 6379, 26379, 5671, 5672, 4318]

# For the Prometheus operator.
serviceMonitor:
  enabled: false
  labels: {}

nodeSelector: {}
tolerations: []
podAnnotations: {}
