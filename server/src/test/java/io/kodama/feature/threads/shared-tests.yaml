# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /threads | 200 200 200 403

group_authorization: |
  PUT /messages/{seq}/follow         | 204 204 204 404 404 404
  DELETE /messages/{seq}/follow      | 204 204 204 404 404 404
  POST /messages/{seq}/thread/read   | 204 204 204 404 404 404
  POST /messages/{seq}/thread/unread | 204 204 204 404 404 404

direct_authorization: |
  PUT /messages/{seq}/follow         | 404 404 204 404 404 404
  DELETE /messages/{seq}/follow      | 404 404 204 404 404 404
  POST /messages/{seq}/thread/read   | 404 404 204 404 404 404
  POST /messages/{seq}/thread/unread | 404 404 204 404 404 404

room_request_bodies:
  POST /messages/{seq}/thread/read: "{'seq':0}"

valid_requests: |
  user POST /rooms/{room_id}/messages/{seq}/thread/read {'seq':1}

request_types:
  markThreadRead: io.kodama.feature.threads.ThreadRoutes$ReadPositionRequest

room_policy_exemptions:
  /messages/:seq/(follow|thread/(read|unread)): changes only the caller's own state

message_table_statements:
  follow_thread: The caller makes the message local.
  mark_thread_read: The caller makes the message local.
  list_followed_threads: MessageReference reads the missing messages.
