{{/* The pod name is used as server.name, which is limited to 41 characters. The role and pod suffixes take up to 25. */}}
{{- define "kodama.name" -}}
{{- .Release.Name | trunc 16 | trimSuffix "-" }}
{{- end }}

{{- define "kodama.selector" -}}
app.kubernetes.io/name: kodama
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "kodama.labels" -}}
{{ include "kodama.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* The service account of the API pods; empty for the namespace's default. */}}
{{- define "kodama.serviceAccount" -}}
{{- $account := .Values.serviceAccount | default dict }}
{{- $account.name | default ($account.create | default false | ternary (printf "%s-api" (include "kodama.name" .)) "") }}
{{- end }}

{{- define "kodama.image" -}}
{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end }}

{{- define "kodama.confined" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities: {drop: [ALL]}
{{- end }}

{{- define "kodama.podSecurity" -}}
runAsNonRoot: true
runAsUser: 10001
runAsGroup: 10001
fsGroup: 10001
seccompProfile: {type: RuntimeDefault}
{{- end }}

{{/* The addresses of the services. */}}
{{- define "kodama.places" -}}
- {name: KODAMA_COMPOSITION, value: cluster}
- {name: KODAMA_DB_URL, value: {{ required "services.database is required: set it to the JDBC URL of PostgreSQL" .Values.services.database | quote }}}
{{- with .Values.services.databaseStandby }}
- {name: KODAMA_DB_READ_URL, value: {{ . | quote }}}
{{- end }}
- {name: KODAMA_REDIS_URL, value: {{ required "services.redis is required: set it to the Redis URL" .Values.services.redis | quote }}}
- {name: KODAMA_RABBIT_URLS, value: {{ required "services.rabbitmq is required: set it to the AMQP URLs of the RabbitMQ nodes" (join "," .Values.services.rabbitmq) | quote }}}
- {name: KODAMA_LOG_FORMAT, value: json}
{{- end }}

{{/* A server's environment. It authenticates to each service as kodama, unless a setting or a URL names another user. */}}
{{- define "kodama.environment" -}}
- name: KODAMA_DB_PASSWORD
  valueFrom: {secretKeyRef: {name: {{ .Values.secret }}, key: db-password}}
- name: KODAMA_REDIS_PASSWORD
  valueFrom: {secretKeyRef: {name: {{ .Values.secret }}, key: redis-password, optional: true}}
- name: KODAMA_REDIS_SENTINEL_PASSWORD
  valueFrom: {secretKeyRef: {name: {{ .Values.secret }}, key: redis-sentinel-password, optional: true}}
- name: KODAMA_RABBIT_PASSWORD
  valueFrom: {secretKeyRef: {name: {{ .Values.secret }}, key: rabbitmq-password, optional: true}}
{{ include "kodama.places" . }}
{{- with .Values.services.cassandra }}
- {name: KODAMA_CASSANDRA_NODES, value: {{ join "," . | quote }}}
- name: KODAMA_CASSANDRA_PASSWORD
  valueFrom: {secretKeyRef: {name: {{ $.Values.secret }}, key: cassandra-password, optional: true}}
{{- end }}
- {name: KODAMA_AUTH_KEY_FILE, value: /secrets/keys.json}
{{- range $key, $value := .Values.settings }}
- name: KODAMA_{{ $key | upper | replace "." "_" | replace "-" "_" }}
  value: {{ $value | toString | quote }}
{{- end }}
{{- end }}

{{- define "kodama.volumes" -}}
- name: tmp
  emptyDir: {medium: Memory, sizeLimit: 64Mi}
- name: secrets
  secret:
    secretName: {{ .Values.secret }}
    items: [{key: keys.json, path: keys.json}]
{{- end }}

{{- define "kodama.mounts" -}}
- {name: tmp, mountPath: /tmp}
- {name: secrets, mountPath: /secrets, readOnly: true}
{{- end }}

{{/* A hook job that must complete before any server is replaced. Parameters: context, name, weight, arguments and
environment. */}}
{{- define "kodama.job" -}}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "kodama.name" .context }}-{{ .name }}
  labels: {{- include "kodama.labels" .context | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-weight: {{ .weight | quote }}
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 3
  template:
    metadata:
      labels:
        {{- include "kodama.labels" .context | nindent 8 }}
        app.kubernetes.io/component: {{ .name }}
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext: {{- include "kodama.podSecurity" .context | nindent 8 }}
      {{- with .context.Values.imagePullSecrets }}
      imagePullSecrets: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: {{ .name }}
          image: {{ include "kodama.image" .context }}
          imagePullPolicy: {{ .context.Values.image.pullPolicy }}
          args: {{- toYaml .arguments | nindent 12 }}
          env:
            {{- .environment | nindent 12 }}
          resources:
            requests: {cpu: 100m, memory: 512Mi}
            limits: {memory: 512Mi}
          securityContext: {{- include "kodama.confined" .context | nindent 12 }}
          volumeMounts: {{- include "kodama.mounts" .context | nindent 12 }}
      volumes: {{- include "kodama.volumes" .context | nindent 8 }}
{{- end }}

{{/* The Deployment and PodDisruptionBudget of one role. Parameters: context, role, grace and optionally environment. */}}
{{- define "kodama.server" -}}
{{- $values := index .context.Values .role }}
{{- $files := eq .role "api" | ternary .context.Values.files.claim "" }}
{{- $store := eq .role "api" | ternary .context.Values.files.s3 dict }}
{{- $name := printf "%s-%s" (include "kodama.name" .context) .role }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels:
    {{- include "kodama.labels" .context | nindent 4 }}
    app.kubernetes.io/component: {{ .role }}
spec:
  {{- if not (dig "autoscaling" "enabled" false $values) }}
  replicas: {{ $values.replicas }}
  {{- end }}
  # Replace one pod at a time, so that clients do not all reconnect at once.
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels:
      {{- include "kodama.selector" .context | nindent 6 }}
      app.kubernetes.io/component: {{ .role }}
  template:
    metadata:
      labels:
        {{- include "kodama.labels" .context | nindent 8 }}
        app.kubernetes.io/component: {{ .role }}
      {{- with .context.Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- with eq .role "api" | ternary (include "kodama.serviceAccount" .context) "" }}
      serviceAccountName: {{ . }}
      {{- end }}
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: {{ .grace }}
      securityContext: {{- include "kodama.podSecurity" . | nindent 8 }}
      {{- with .context.Values.imagePullSecrets }}
      imagePullSecrets: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .context.Values.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .context.Values.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      topologySpreadConstraints:
        {{- range $key := list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
        - topologyKey: {{ $key }}
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "kodama.selector" $.context | nindent 14 }}
              app.kubernetes.io/component: {{ $.role }}
        {{- end }}
      containers:
        - name: {{ .role }}
          image: {{ include "kodama.image" .context }}
          imagePullPolicy: {{ .context.Values.image.pullPolicy }}
          args: [run, --roles={{ .role }}]
          ports:
            - {name: http, containerPort: 8080}
          env:
            {{- include "kodama.environment" .context | nindent 12 }}
            - name: KODAMA_SERVER_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            {{- if eq .role "api" }}
            - {name: KODAMA_SEARCH_DIR, value: /search}
            {{- end }}
            {{- if $files }}
            - {name: KODAMA_FILES_DIR, value: /files}
            {{- end }}
            {{- if $store.bucket }}
            - {name: KODAMA_FILES_S3_BUCKET, value: {{ $store.bucket | quote }}}
            - {name: KODAMA_FILES_S3_ENDPOINT, value: {{ $store.endpoint | quote }}}
            - {name: KODAMA_FILES_S3_REGION, value: {{ $store.region | quote }}}
            - {name: KODAMA_FILES_S3_DRAFTS, value: /drafts}
            {{- if eq ($store.credentials | default "keys") "keys" }}
            - name: KODAMA_FILES_S3_ACCESS_KEY
              valueFrom: {secretKeyRef: {name: {{ .context.Values.secret }}, key: s3-access-key}}
            - name: KODAMA_FILES_S3_SECRET_KEY
              valueFrom: {secretKeyRef: {name: {{ .context.Values.secret }}, key: s3-secret-key}}
            - name: KODAMA_FILES_S3_SESSION_TOKEN
              valueFrom: {secretKeyRef: {name: {{ .context.Values.secret }}, key: s3-session-token, optional: true}}
            {{- else }}
            - {name: KODAMA_FILES_S3_CREDENTIALS, value: {{ $store.credentials | quote }}}
            {{- end }}
            {{- end }}
            {{- with .environment }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          startupProbe:
            httpGet: {path: /health/live, port: http}
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /health/live, port: http}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /health/ready, port: http}
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 2
          lifecycle:
            # Wait until the proxies have removed this endpoint. SIGTERM then drains the clients.
            preStop: {exec: {command: [sleep, "5"]}}
          resources: {{- toYaml $values.resources | nindent 12 }}
          securityContext: {{- include "kodama.confined" . | nindent 12 }}
          volumeMounts:
            {{- include "kodama.mounts" . | nindent 12 }}
            {{- if eq .role "api" }}
            - {name: search, mountPath: /search}
            {{- end }}
            {{- if $files }}
            - {name: files, mountPath: /files}
            {{- end }}
            {{- if $store.bucket }}
            - {name: drafts, mountPath: /drafts}
            {{- end }}
      volumes:
        {{- include "kodama.volumes" .context | nindent 8 }}
        {{- if eq .role "api" }}
        # The search index. Each new pod builds its own.
        - {name: search, emptyDir: {}}
        {{- end }}
        {{- if $files }}
        - {name: files, persistentVolumeClaim: {claimName: {{ $files }}}}
        {{- end }}
        {{- if $store.bucket }}
        - {name: drafts, emptyDir: {sizeLimit: {{ $store.drafts }}}}
        {{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels: {{- include "kodama.labels" .context | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "kodama.selector" .context | nindent 6 }}
      app.kubernetes.io/component: {{ .role }}
{{- end }}

{{- define "kodama.service" -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "kodama.name" .context }}-{{ .role }}
  labels:
    {{- include "kodama.labels" .context | nindent 4 }}
    app.kubernetes.io/component: {{ .role }}
spec:
  selector:
    {{- include "kodama.selector" .context | nindent 4 }}
    app.kubernetes.io/component: {{ .role }}
  ports:
    - {name: http, port: 80, targetPort: http}
{{- end }}

{{/* A HorizontalPodAutoscaler on CPU and any additional metrics that the caller passes. */}}
{{- define "kodama.autoscaler" -}}
{{- $values := (index .context.Values .role).autoscaling }}
{{- $name := printf "%s-%s" (include "kodama.name" .context) .role }}
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ $name }}
  labels: {{- include "kodama.labels" .context | nindent 4 }}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {{ $name }}}
  minReplicas: {{ $values.min }}
  maxReplicas: {{ $values.max }}
  metrics:
    - type: Resource
      resource: {name: cpu, target: {type: Utilization, averageUtilization: {{ $values.cpuPercent }}}}
    {{- with .metrics }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  behavior: {{- include "kodama.scaling" . | nindent 4 }}
{{- end }}

{{/* The scaling behavior for both the HorizontalPodAutoscaler and KEDA. */}}
{{- define "kodama.scaling" -}}
# Scale down slowly, because each removed pod must hand over its partitions or clients.
scaleDown:
  stabilizationWindowSeconds: 600
  policies: [{type: Pods, value: 1, periodSeconds: 120}]
{{- end }}
