{{- if (.Values.relay).enabled }}
{{- $relay := .Values.relay }}
{{- $name := printf "%s-relay" (include "kodama.name" .) }}
{{- /* A name of its own keeps the pod out of the servers' network policy, which allows connections to the database. */}}
{{- $selector := dict "app.kubernetes.io/name" "kodama-relay" "app.kubernetes.io/instance" .Release.Name "app.kubernetes.io/component" "relay" }}
{{- $files := .Files.Glob "files/coturn/*" }}
{{- if not $files }}
  {{- fail "files/coturn is missing from the chart. It is a symbolic link to deploy/coturn: copy that directory in its place." }}
{{- end }}
{{- $environment := include "kodama.environment" (dict "context" . "role" "api") | fromYaml }}
{{- $serviceType := ($relay.service).type | default "LoadBalancer" }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{- include "kodama.labels" . | nindent 4 }}
data: {{- $files.AsConfig | nindent 2 }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels:
    {{- include "kodama.labels" . | nindent 4 }}
    app.kubernetes.io/component: relay
spec:
  # Never two pods: both participants must reach the same one, because the media passes between their ports inside it.
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels: {{- toYaml $selector | nindent 6 }}
  template:
    metadata:
      # Without Kodama's version, so that an upgrade does not interrupt calls.
      labels: {{- include "kodama.textMap" (merge dict $selector (.Values.podLabels | default dict)) | nindent 8 }}
      annotations:
        checksum/config: {{ $files.AsConfig | sha256sum | quote }}
    spec:
      {{- include "kodama.pod" . | nindent 6 }}
      containers:
        - name: relay
          image: {{ $relay.image | default "coturn/coturn:4.16.0" | quote }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            # The image's turnserver has this file capability and cannot be executed without it.
            capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}
          command: [sh, /etc/kodama/start.sh]
          args: {{ prepend ($relay.extraArgs | default list) "--relay-threads=2" | toJson }}
          env: {{- include "kodama.env" (pick $environment "KODAMA_CALLS_TURN_SECRET") | nindent 12 }}
          ports:
            - {name: turn-udp, containerPort: 3478, protocol: UDP}
            - {name: turn-tcp, containerPort: 3478, protocol: TCP}
          readinessProbe: {tcpSocket: {port: turn-tcp}, periodSeconds: 5}
          resources: {{ $relay.resources | default (fromYaml "{requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 512Mi} }") | toJson }}
          volumeMounts:
            - {name: config, mountPath: /etc/kodama, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: config, configMap: {name: {{ $name }}}}
        - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 16Mi}}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels:
    {{- include "kodama.labels" . | nindent 4 }}
    app.kubernetes.io/component: relay
  {{- with ($relay.service).annotations }}
  annotations: {{- include "kodama.textMap" . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $serviceType }}
  {{- if eq $serviceType "LoadBalancer" }}
  # Preserves the client's address, which browsers need in order to find a direct path.
  externalTrafficPolicy: Local
  {{- end }}
  selector: {{- toYaml $selector | nindent 4 }}
  ports:
    - {name: turn-udp, port: 3478, targetPort: turn-udp, protocol: UDP}
    - {name: turn-tcp, port: 3478, targetPort: turn-tcp, protocol: TCP}
{{- if .Values.networkPolicy.enabled }}
---
# The relay only replies to its clients, so it needs no egress.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  labels: {{- include "kodama.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- toYaml $selector | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{port: 3478, protocol: UDP}, {port: 3478, protocol: TCP}]
{{- end }}
{{- end }}
