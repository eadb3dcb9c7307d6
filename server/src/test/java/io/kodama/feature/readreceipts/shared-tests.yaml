# docs/contribute/shared-tests.md explains the sections.

group_authorization: |
  GET /messages/{seq}/readers | 200 200 200 404 404 404
  POST /read                  | 204 204 204 404 404 404
  POST /unread                | 204 204 204 404 404 404
  POST /mentions/read         | 204 204 204 404 404 404

direct_authorization: |
  GET /messages/{seq}/readers | 404 404 200 404 404 404
  POST /read                  | 404 404 204 404 404 404
  POST /unread                | 404 404 204 404 404 404
  POST /mentions/read         | 404 404 204 404 404 404

room_request_bodies:
  POST /read: "{'seq':0}"
  POST /unread: "{'seq':0}"
  POST /mentions/read: "{'all':true}"

valid_requests: |
  user POST /rooms/{room_id}/read {'seq':0}
  user POST /rooms/{room_id}/unread {'seq':0}

request_types:
  markRead: io.kodama.feature.readreceipts.ReadStateRoutes$ReadPositionRequest
  markUnread: io.kodama.feature.readreceipts.ReadStateRoutes$ReadPositionRequest
  markMentionsRead: io.kodama.feature.readreceipts.ReadStateRoutes$ReadMentionsRequest

room_policy_exemptions:
  (/mentions)?/(read|unread): changes only the caller's own state

list_parameters:
  listReaders.seq: '3'

list_passes:
  \w+ /rooms/1/messages/3/readers.*: has an exact total, and an index on read markers would slow down every read
