{{- if .Values.serviceMonitor.enabled }}
{{- $name := printf "%s-metrics" (include "kodama.name" .) }}
# Selects all servers, including those that receive no requests.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels:
    {{- include "kodama.labels" . | nindent 4 }}
    app.kubernetes.io/component: metrics
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "kodama.selector" . | nindent 4 }}
  ports:
    - {name: http, port: 8080, targetPort: http}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $name }}
  labels:
    {{- include "kodama.labels" . | nindent 4 }}
    {{- with .Values.serviceMonitor.labels }}
    {{- include "kodama.textMap" . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "kodama.selector" . | nindent 6 }}
      app.kubernetes.io/component: metrics
  endpoints:
    - port: http
      path: /metrics
      interval: 15s
      relabelings:
        # The alerts in deploy/prometheus identify a component by its role.
        - sourceLabels: [__meta_kubernetes_pod_label_app_kubernetes_io_component]
          targetLabel: job
        - sourceLabels: [__meta_kubernetes_pod_name]
          targetLabel: instance
{{- end }}
