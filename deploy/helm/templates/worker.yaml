{{- $worker := dict "context" . "role" "worker" "grace" 45 }}
{{ include "kodama.server" $worker }}
{{- with .Values.worker.autoscaling }}
{{- if and .enabled .keda.enabled }}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: {{ include "kodama.name" $ }}-worker
  labels: {{- include "kodama.labels" $ | nindent 4 }}
spec:
  scaleTargetRef: {name: {{ include "kodama.name" $ }}-worker}
  minReplicaCount: {{ .min }}
  maxReplicaCount: {{ .max }}
  advanced:
    horizontalPodAutoscalerConfig:
      behavior: {{- include "kodama.scaling" $ | nindent 8 }}
  triggers:
    - type: prometheus
      metadata:
        serverAddress: {{ required "worker.autoscaling.keda.prometheus is required: set it to the Prometheus URL" .keda.prometheus }}
        # Every process reports the whole queue.
        query: max(kodama_ingest_queue_frames{namespace="{{ $.Release.Namespace }}"})
        threshold: {{ .keda.frames | quote }}
    - type: cpu
      metricType: Utilization
      metadata: {value: {{ .cpuPercent | quote }}}
{{- else if .enabled }}
---
{{ include "kodama.autoscaler" $worker }}
{{- end }}
{{- end }}
