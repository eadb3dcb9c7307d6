{{/* The current replica count of an autoscaled Deployment if its manifest must state one, or else nothing.

A count in the manifest competes with the autoscaler, and a rollback restores it. But removing it resets the Deployment
to one pod: always with client-side apply (Helm 3), and with server-side apply (Helm 4) while Helm owns the field.

Parameters: namespace, name. */}}
{{- define "kodama.retainedReplicas" -}}
{{- $live := include "kodama.liveObjects" . | fromYaml }}
{{- with $live.deployment }}
  {{- $retain := or (not $live.autoscaler) (dig "annotations" "kodama.io/retains-replicas" "" .metadata) }}
  {{- range .metadata.managedFields }}
    {{- $fields := dig "fieldsV1" "f:spec" dict . }}
    {{- if and (eq .operation "Apply") (hasKey $fields "f:selector") }}
      {{- $retain = hasKey $fields "f:replicas" }}
    {{- end }}
  {{- end }}
  {{- /* An autoscaler ignores a Deployment with no replicas. */}}
  {{- if $retain }}{{ max 1 .spec.replicas }}{{ end }}
{{- end }}
{{- end }}

{{/* A role's HorizontalPodAutoscaler. Parameters: context, role. */}}
{{- define "kodama.autoscaler" -}}
{{- $values := (index .context.Values .role).autoscaling }}
{{- $name := printf "%s-%s" (include "kodama.name" .context) .role }}
{{- if gt (int $values.min) (int $values.max) }}
  {{- fail (printf "%s.autoscaling.min is greater than max. Lower min or raise max." .role) }}
{{- end }}
{{- if not (or $values.cpuPercent $values.connections $values.queueFrames) }}
  {{- fail (printf "%s.autoscaling has no metric. Set cpuPercent or another target above 0." .role) }}
{{- end }}
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ $name }}
  labels: {{- include "kodama.labels" .context | nindent 4 }}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {{ $name }}}
  minReplicas: {{ int $values.min }}
  maxReplicas: {{ int $values.max }}
  metrics:
    {{- with $values.cpuPercent }}
    - type: Resource
      resource: {name: cpu, target: {type: Utilization, averageUtilization: {{ int . }}}}
    {{- end }}
    {{- with $values.connections }}
    - type: Pods
      pods:
        metric: {name: kodama_gateway_connections}
        target: {type: AverageValue, averageValue: {{ int . | quote }}}
    {{- end }}
    {{- with $values.queueFrames }}
    - type: Pods
      pods:
        metric: {name: kodama_worker_backlog_frames}
        target: {type: AverageValue, averageValue: {{ int . | quote }}}
    {{- end }}
  behavior: {{- include "kodama.behavior" $values | nindent 4 }}
{{- end }}

{{/* The scaling behavior for both the HorizontalPodAutoscaler and KEDA. Takes a role's autoscaling values. By default
it scales down slowly, because each removed pod must hand over its partitions or clients. */}}
{{- define "kodama.behavior" -}}
{{- $default := fromYaml "scaleDown: {stabilizationWindowSeconds: 600, policies: [{type: Pods, value: 1, periodSeconds: 120}]}" }}
{{- mergeOverwrite $default (.behavior | default dict) | toYaml }}
{{- end }}
