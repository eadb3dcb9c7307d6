{{/* A role's objects in the cluster. They are empty under `helm template`. Keep every lookup in this file, which
the rendering tests replace. Parameters: namespace, name. */}}
{{- define "kodama.liveObjects" -}}
{{- $autoscaler := lookup "autoscaling/v2" "HorizontalPodAutoscaler" .namespace .name }}
{{- $keda := lookup "autoscaling/v2" "HorizontalPodAutoscaler" .namespace (print "keda-hpa-" .name) }}
{{- toYaml (dict "deployment" (lookup "apps/v1" "Deployment" .namespace .name) "autoscaler" (or $autoscaler $keda)) }}
{{- end }}
