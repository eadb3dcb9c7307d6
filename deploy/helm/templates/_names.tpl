{{/* The pod name is used as server.name, which is limited to 41 characters. The role and pod suffixes take up to 25. */}}
{{- define "kodama.name" -}}
{{- .Release.Name | trunc 16 | trimSuffix "-" }}
{{- end }}

{{/* Never change these labels: the selector of a Deployment is immutable. */}}
{{- define "kodama.selector" -}}
app.kubernetes.io/name: kodama
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "kodama.labels" -}}
{{ include "kodama.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* The service account of the API pods; empty for the namespace's default. */}}
{{- define "kodama.serviceAccount" -}}
{{- $account := .Values.serviceAccount | default dict }}
{{- $account.name | default ($account.create | default false | ternary (printf "%s-api" (include "kodama.name" .)) "") }}
{{- end }}
