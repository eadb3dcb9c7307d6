{{- $worker := dict "context" . "role" "worker" }}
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
      behavior: {{- include "kodama.behavior" . | nindent 8 }}
  triggers:
    - type: prometheus
      metadata:
        serverAddress: {{ required "worker.autoscaling.keda.prometheus is required: set it to the Prometheus URL" .keda.prometheus | quote }}
        # Every process reports the whole queue.
        query: max(kodama_ingest_queue_frames{namespace="{{ $.Release.Namespace }}"})
        threshold: {{ int .keda.frames | quote }}
    {{- with .cpuPercent }}
    - type: cpu
      metricType: Utilization
      metadata: {value: {{ int . | quote }}}
    {{- end }}
{{- else if .enabled }}
---
{{ include "kodama.autoscaler" $worker }}
{{- end }}
{{- end }}
