{{- $gateway := dict "context" . "role" "gateway" }}
{{ include "kodama.server" $gateway }}
---
{{ include "kodama.service" $gateway }}
{{- if .Values.gateway.autoscaling.enabled }}
---
{{ include "kodama.autoscaler" $gateway }}
{{- end }}
