# Validates the settings before any server is replaced.
{{ include "kodama.job" (dict "context" . "name" "check" "weight" 0 "arguments" (list "check-config" "/dev/null") "environment" (include "kodama.environment" .)) }}
