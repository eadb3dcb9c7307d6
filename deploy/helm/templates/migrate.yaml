{{- with .Values.migrate }}
{{- if .enabled }}
{{- $owner := printf "- {name: KODAMA_DB_USER, value: %s}\n- name: KODAMA_DB_PASSWORD\n  valueFrom: {secretKeyRef: {name: %s, key: %s}}" (quote .user) .secret .key }}
{{- $environment := printf "%s\n%s" (include "kodama.places" $) $owner }}
# Migrates the schema as its owner, after the settings have been validated.
{{ include "kodama.job" (dict "context" $ "name" "migrate" "weight" 1 "arguments" (list "migrate") "environment" $environment) }}
{{- end }}
{{- end }}
