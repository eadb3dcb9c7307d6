{{/* A value as text, with commas between list items. Helm reads numbers as floats and would print 1e+06. */}}
{{- define "kodama.text" -}}
{{- if kindIs "slice" . }}
  {{- range $index, $item := . }}{{ if $index }},{{ end }}{{ include "kodama.text" $item }}{{ end }}
{{- else if kindIs "string" . }}
  {{- . }}
{{- else if and (kindIs "float64" .) (ge (float64 .) 9007199254740992.0) }}
  {{- fail (printf "The number %v is too large for Helm to read exactly. Put it in quotes." .) }}
{{- else if not (kindIs "invalid" .) }}
  {{- toJson . }}
{{- end }}
{{- end }}

{{/* Labels or annotations, whose values Kubernetes accepts only as strings. */}}
{{- define "kodama.textMap" -}}
{{- $map := dict }}
{{- range $key, $value := . }}
  {{- $_ := set $map $key (include "kodama.text" $value) }}
{{- end }}
{{- toYaml $map }}
{{- end }}
