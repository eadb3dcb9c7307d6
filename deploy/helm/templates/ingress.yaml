{{- if .Values.ingress.enabled }}
{{- $name := include "kodama.name" . }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $name }}
  labels: {{- include "kodama.labels" . | nindent 4 }}
  {{- with .Values.ingress.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
  {{- with .Values.ingress.tlsSecret }}
  tls:
    - secretName: {{ . }}
      hosts: [{{ $.Values.ingress.host }}]
  {{- end }}
  rules:
    - host: {{ required "ingress.host is required: set it to the public host name" .Values.ingress.host }}
      http:
        paths:
          - path: /ws
            pathType: Exact
            backend: {service: {name: {{ $name }}-gateway, port: {name: http}}}
          - path: /
            pathType: Prefix
            backend: {service: {name: {{ $name }}-api, port: {name: http}}}
{{- end }}
