# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /admin/bots                    | 403 403 200 200
  POST /admin/bots                   | 403 403 201 409
  POST /admin/slack/manifest-preview | 403 403 200 200
  PATCH /admin/bots/{user_id}        | 403 403 404 404
  POST /admin/bots/{user_id}/token   | 403 403 404 404
  DELETE /admin/bots/{user_id}       | 403 403 404 404

group_authorization: |
  GET /commands                                           | 200 200 200 404 404 404
  POST /commands                                          | 404 404 404 404 404 404
  POST /messages/{seq}/buttons/{button_id}                | 404 404 404 404 404 404
  POST /ephemeral-messages                                | 403 403 403 404 404 404
  POST /ephemeral-messages/buttons                        | 404 404 404 404 404 404
  GET /webhooks                                           | 200 200 403 404 404 404
  POST /webhooks                                          | 201 201 403 404 404 404
  DELETE /webhooks/{webhook_id}                           | 404 404 403 404 404 404
  GET /outgoing-webhooks                                  | 200 200 403 404 404 404
  POST /outgoing-webhooks                                 | 201 201 403 404 404 404
  POST /outgoing-webhooks/{listener_id}/confirm           | 404 404 403 404 404 404
  GET /integrations                                       | 200 200 200 404 404 404
  DELETE /outgoing-webhooks/{listener_id}                 | 404 404 403 404 404 404
  GET /outgoing-webhooks/{listener_id}/failed-deliveries  | 200 200 403 404 404 404
  POST /outgoing-webhooks/{listener_id}/failed-deliveries | 404 404 403 404 404 404

direct_authorization: |
  GET /commands                                           | 404 404 200 404 404 404
  POST /commands                                          | 404 404 404 404 404 404
  POST /messages/{seq}/buttons/{button_id}                | 404 404 404 404 404 404
  POST /ephemeral-messages                                | 404 404 403 404 404 404
  POST /ephemeral-messages/buttons                        | 404 404 404 404 404 404
  GET /webhooks                                           | 404 404 403 404 404 404
  POST /webhooks                                          | 404 404 403 404 404 404
  DELETE /webhooks/{webhook_id}                           | 404 404 403 404 404 404
  GET /outgoing-webhooks                                  | 404 404 403 404 404 404
  POST /outgoing-webhooks                                 | 404 404 403 404 404 404
  POST /outgoing-webhooks/{listener_id}/confirm           | 404 404 403 404 404 404
  GET /integrations                                       | 404 404 200 404 404 404
  DELETE /outgoing-webhooks/{listener_id}                 | 404 404 403 404 404 404
  GET /outgoing-webhooks/{listener_id}/failed-deliveries  | 404 404 403 404 404 404
  POST /outgoing-webhooks/{listener_id}/failed-deliveries | 404 404 403 404 404 404

guest_authorization: |
  POST /webhooks                                | 403
  POST /outgoing-webhooks                       | 403
  POST /outgoing-webhooks/{listener_id}/confirm | 403

authorization_parameters:
  webhook_id: '1'
  listener_id: '1'
  button_id: x

room_request_bodies:
  POST /webhooks: "{'name':'Builds'}"
  POST /commands: "{'name':'deploy','text':'staging'}"
  POST /ephemeral-messages: "{'user_id':'1','content':'hello'}"
  POST /ephemeral-messages/buttons: "{'button_token':'x','button_id':'x'}"
  POST /outgoing-webhooks: "{'url':'https://archive.example/chat'}"
  POST /listeners: "{'url':'https://archive.example/chat'}"

resources:
  webhook_id: webhook_id user POST /rooms/{room_id}/webhooks {'name':'Alerts'}
  listener_id: listener_id user POST /rooms/{room_id}/outgoing-webhooks {'url':'https://archive.example/chat'}
  secret: url user POST /rooms/{room_id}/webhooks {'name':'Alerts'}

valid_requests: |
  bot POST /rooms/{room_id}/ephemeral-messages
  admin POST /admin/bots {'username':'{name}','display_name':'Bot'}
  admin PATCH /admin/bots/{bot_id}
  admin DELETE /admin/bots/{bot_id}
  admin POST /admin/bots/{bot_id}/token
  user POST /rooms/{room_id}/messages/{app_seq}/buttons/{button_id}
  user POST /rooms/{room_id}/ephemeral-messages/buttons {'button_token':'{button_token}','button_id':'ship'}
  user POST /rooms/{room_id}/commands {'name':'{command}'}
  user POST /rooms/{room_id}/outgoing-webhooks/{listener_id}/failed-deliveries => 404

request_types:
  addBot: io.kodama.feature.integrations.bots.BotRequest
  changeBot: io.kodama.feature.integrations.bots.BotRequest
  previewManifest: io.kodama.feature.integrations.bots.BotRoutes$ManifestRequest
  sendEphemeralMessage: io.kodama.feature.integrations.interactions.EphemeralMessageRoutes$SendRequest
  pressEphemeralButton: io.kodama.feature.integrations.BotInteractionRoutes$EphemeralPressRequest
  runCommand: io.kodama.feature.integrations.BotInteractionRoutes$RunCommandRequest
  makeWebhook: io.kodama.feature.integrations.incoming.IncomingWebhookRoutes$CreateWebhookRequest
  writeByWebhook: com.fasterxml.jackson.databind.JsonNode
  createOutgoingWebhook: io.kodama.feature.integrations.outgoing.OutgoingWebhookRoutes$CreateOutgoingWebhookRequest

list_parameters:
  listener_id: '1'

message_table_statements:
  get_backlog: A missing message only makes a metric less exact.
  get_backend_delay: A missing message only makes a metric less exact.

unchecked_room_writers:
  .*\.BotRoutes: acts for a server administrator

viewer_creators: |
  BotStore
