{{- with .Values.httpRoute }}
{{- if .enabled }}
{{- $name := include "kodama.name" $ }}
{{- if not .gateways }}
{{- fail "httpRoute.gateways is required: list the Gateway resources to attach the route to" }}
{{- end }}
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ $name }}
  labels: {{- include "kodama.labels" $ | nindent 4 }}
spec:
  parentRefs: {{- toYaml .gateways | nindent 4 }}
  hostnames: [{{ required "httpRoute.host is required: set it to the public host name" .host | quote }}]
  rules:
    - matches:
        {{- range list "" (include "kodama.basePath" $) | uniq }}
        - path: {type: Exact, value: {{ . }}/ws}
        {{- end }}
      # WebSockets stay open for hours, and some gateways time out a request after seconds.
      timeouts: {request: 0s}
      backendRefs: [{name: {{ $name }}-gateway, port: 80}]
    - matches: [{path: {type: PathPrefix, value: /}}]
      # Uploads, downloads and exports can take minutes.
      timeouts: {request: 0s}
      backendRefs: [{name: {{ $name }}-api, port: 80}]
{{- end }}
{{- end }}
