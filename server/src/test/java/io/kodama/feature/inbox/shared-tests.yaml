# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /inbox/messages | 200 200 200 403
  POST /inbox/read    | 200 200 200 403
  POST /inbox/unread  | 204 204 204 403

valid_requests: |
  user POST /inbox/read {'rooms':[{'room_id':'{room_id}','seq':0}]}
  user POST /inbox/unread {'rooms':[{'room_id':'{room_id}','seq':0}]}

request_types:
  markInboxRead: io.kodama.feature.inbox.ReadPositionList
  markInboxUnread: io.kodama.feature.inbox.ReadPositionList

list_parameters:
  ranges: 1.0.100 1.1.100
  messages: 1.5,2.1
