# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /sync?device_id=phone | 200 200 200 403
  PUT /sync                 | 204 204 204 403
  POST /admin/events        | 403 403 202 202

group_authorization: |
  GET /messages            | 200 200 200 404 404 404
  POST /messages           | 202 202 202 404 404 404
  GET /messages/{seq}      | 200 200 200 404 404 404
  PATCH /messages/{seq}    | 403 403 200 404 404 404
  DELETE /messages/{seq}   | 204 204 204 404 404 404
  GET /changes?after_rev=0 | 200 200 200 404 404 404

direct_authorization: |
  GET /messages            | 404 404 200 404 404 404
  POST /messages           | 404 404 202 404 404 404
  GET /messages/{seq}      | 404 404 200 404 404 404
  PATCH /messages/{seq}    | 404 404 200 404 404 404
  DELETE /messages/{seq}   | 404 404 204 404 404 404
  GET /changes?after_rev=0 | 404 404 200 404 404 404

room_request_bodies:
  PATCH /messages/{seq}: "{'content':'hello again'}"
  POST /messages: "{'client_id':'{uuid}','content':'hello'}"

resources:
  sent: client_id user POST /rooms/{room_id}/messages {'client_id':'{uuid}','content':'Hello'}
  seq: seq user GET /rooms/{room_id}/messages/1 {sent}
  message_id: message_id user GET /rooms/{room_id}/messages/{seq}
  asked: client_id member POST /rooms/{room_id}/messages {'client_id':'{uuid}','content':'Tea?','confirm':true,'poll':{'options':['Yes','No']}}
  poll_seq: seq user GET /rooms/{room_id}/messages/1 {asked}

valid_requests: |
  bot POST /rooms/{room_id}/messages {'client_id':'{uuid}','content':'Hello'}
  user GET /sync?device_id=desk
  user PUT /sync {'device_id':'desk','cursors':{'{room_id}':0}}
  user GET /rooms/{room_id}/changes?after_rev=0
  admin POST /admin/events {'events':[{'room_id':'{room_id}','name':'price','data':1}]}
  anonymous GET /pictures/{picture_id}

request_types:
  sendMessage: io.kodama.core.api.MessageRoutes$SendMessageRequest
  editMessage: io.kodama.core.api.MessageChangeRoutes$EditMessageRequest
  putCursors: io.kodama.core.api.SyncRoutes$AdvanceCursorsRequest
  sendEvents: io.kodama.core.api.LiveEventRoutes$PublishEventsRequest

updates_without_resource: |
  /sync

list_parameters:
  room_id: '1'
  user_id: $me
  seq: '1'
  query: account maria quigley
  listMessages.include: members,pins,events,authors
  after_seq: '100'
  before_seq: '100'
  around_seq: '100'
  min_seq: '100'
  thread_seq: '1'
  after_rev: '4'
  from_time: $earlier
  device_id: laptop

fixed_tables:
  installation: settings
  runtime_settings: settings
  team_settings: settings
  default_channels: at most 20
  audit_log_queue: a queue
  change_log: a queue
  outdated_threads: a queue
  remote_authors: only with an external message store

room_rule_readers:
  core\.rules\..*|.*\.RoomGuard: is the policy
  .*\.(MessageChangeService|ArchivedRooms): passes it to the policy
  .*\.(RoomViews|ServerFrames|HintEncoder|JoinBacklog|RoomUpdateReconciler|TeamCommand): displays or copies it
  .*\.DemoSeeder: prefers rooms that are not archived
  core\.room\..*: stores it

unchecked_room_writers:
  app\.demo\..*: acts for a server administrator
  core\.(store|delivery|protocol)\..*|.*\.ForwardRecordingLog: only transports it

viewer_creators: |
  Caller
  ConnectionState

caller_creators: |
  RequestAuthenticator
