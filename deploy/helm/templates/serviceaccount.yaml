{{- with .Values.serviceAccount }}
{{- if .create }}
# Gives the API pods an identity for an IAM role. It has no permissions in Kubernetes.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "kodama.serviceAccount" $ }}
  labels: {{- include "kodama.labels" $ | nindent 4 }}
  {{- with .annotations }}
  annotations: {{- include "kodama.textMap" . | nindent 4 }}
  {{- end }}
automountServiceAccountToken: false
{{- else if .annotations }}
{{- fail "serviceAccount.annotations: set serviceAccount.create to true, or annotate the existing service account yourself" }}
{{- end }}
{{- end }}
