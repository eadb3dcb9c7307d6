{{ include "kodama.server" (dict "context" . "role" "push") }}
