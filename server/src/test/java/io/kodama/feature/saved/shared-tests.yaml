# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /saved                 | 200 200 200 403
  PUT /saved/{message_id}    | 204 404 404 403
  DELETE /saved/{message_id} | 204 404 404 403

request_types:
  saveMessage: io.kodama.feature.saved.SavedMessageRoutes$SaveRequest

message_table_statements:
  save_message: The caller makes the message local.
  list_saved_messages: The view movable_messages keeps these messages local.
