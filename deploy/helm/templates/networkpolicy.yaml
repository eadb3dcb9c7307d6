{{- if .Values.networkPolicy.enabled }}
{{- $name := include "kodama.name" . }}
# Servers never connect to each other. They communicate through the services and can reach nothing else.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  labels: {{- include "kodama.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "kodama.selector" . | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{port: http, protocol: TCP}]
      from:
        {{- range .Values.networkPolicy.from }}
        - namespaceSelector:
            matchLabels: {{- toYaml . | nindent 14 }}
        {{- end }}
  egress:
    - ports:
        - {port: 53, protocol: UDP}
        - {port: 53, protocol: TCP}
        {{- range .Values.networkPolicy.servicePorts }}
        - {port: {{ . }}, protocol: TCP}
        {{- end }}
        {{- $ofCassandra := list }}
        {{- range .Values.services.cassandra }}
        {{- $ofCassandra = splitList ":" . | rest | first | default "9042" | append $ofCassandra | uniq }}
        {{- end }}
        {{- range $ofCassandra }}
        - {port: {{ . }}, protocol: TCP}
        {{- end }}
{{- with .Values.files.s3 }}
{{- if .bucket }}
{{- $place := urlParse (.endpoint | default "https://s3.amazonaws.com") }}
{{- $port := splitList ":" $place.host | rest | first | default (eq $place.scheme "http" | ternary 80 443) }}
---
# Allows access to the file store.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-files
  labels: {{- include "kodama.labels" $ | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "kodama.selector" $ | nindent 6 }}
      app.kubernetes.io/component: api
  policyTypes: [Egress]
  egress:
    - ports: [{port: {{ $port }}, protocol: TCP}]
    {{- $credentials := .credentials | default "keys" }}
    {{- if eq $credentials "web-identity" }}
    # AWS STS
    - ports: [{port: 443, protocol: TCP}]
    {{- else if eq $credentials "container" }}
    # The EKS Pod Identity agent
    - ports: [{port: 80, protocol: TCP}]
      to: [{ipBlock: {cidr: 169.254.170.23/32}}, {ipBlock: {cidr: "fd00:ec2::23/128"}}]
    {{- else if eq $credentials "instance-profile" }}
    # The EC2 instance metadata service
    - ports: [{port: 80, protocol: TCP}]
      to: [{ipBlock: {cidr: 169.254.169.254/32}}]
    {{- end }}
{{- end }}
{{- end }}
---
# Browser and mobile push services are on the internet.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-push
  labels: {{- include "kodama.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "kodama.selector" . | nindent 6 }}
      app.kubernetes.io/component: push
  policyTypes: [Egress]
  egress:
    - ports: [{port: 443, protocol: TCP}]
{{- end }}
