{{- if .Values.ingress.enabled }}
{{- $name := include "kodama.name" . }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $name }}
  labels: {{- include "kodama.labels" . | nindent 4 }}
  {{- with .Values.ingress.annotations }}
  annotations: {{- include "kodama.textMap" . | nindent 4 }}
  {{- end }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with .Values.ingress.tlsSecret }}
  tls:
    - secretName: {{ quote . }}
      hosts: [{{ $.Values.ingress.host | quote }}]
  {{- end }}
  rules:
    - host: {{ required "ingress.host is required: set it to the public host name" .Values.ingress.host | quote }}
      http:
        paths:
          {{- range list "" (include "kodama.basePath" $) | uniq }}
          - path: {{ . }}/ws
            pathType: Exact
            backend: {service: {name: {{ $name }}-gateway, port: {name: http}}}
          {{- end }}
          - path: /
            pathType: Prefix
            backend: {service: {name: {{ $name }}-api, port: {name: http}}}
{{- end }}
