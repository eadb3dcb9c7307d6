# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /auth/assistants                   | 200 200 200 403
  POST /auth/assistants                  | 201 201 201 403
  DELETE /auth/assistants/{assistant_id} | 404 404 404 403
  GET /auth/consents/{request}           | 404 404 404 403
  POST /auth/consents/{request}          | 404 404 404 403

authorization_parameters:
  request: x
  assistant_id: '1'

resources:
  assistant_id: assistant_id user POST /auth/assistants {'name':'Desk'}
  assistant: token user POST /auth/assistants {'name':'Desk'}

valid_requests: |
  user GET /auth/consents/{consent}
  user POST /auth/consents/{consent}
  assistant POST /mcp <Accept: application/json, text/event-stream; Content-Type: application/json>

request_types:
  addAssistant: io.kodama.feature.mcp.McpRoutes$CreateMcpClientRequest
  approveMcpConsent: io.kodama.feature.mcp.ConsentRoutes$ApprovalRequest
  askAsAssistant: com.fasterxml.jackson.databind.JsonNode

caller_creators: |
  McpRoutes
