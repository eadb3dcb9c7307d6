{{- $api := dict "context" . "role" "api" }}
{{ include "kodama.server" $api }}
---
{{ include "kodama.service" $api }}
{{- if .Values.api.autoscaling.enabled }}
---
{{ include "kodama.autoscaler" $api }}
{{- end }}
