# docs/contribute/shared-tests.md explains the sections.

group_authorization: |
  POST /streams              | 403 403 403 404 404 404
  GET /streams/{seq}         | 200 200 200 404 404 404
  POST /streams/{seq}/append | 403 403 403 404 404 404
  POST /streams/{seq}/finish | 403 403 403 404 404 404
  PUT /bot-status            | 403 403 403 404 404 404

direct_authorization: |
  POST /streams              | 404 404 403 404 404 404
  GET /streams/{seq}         | 404 404 200 404 404 404
  POST /streams/{seq}/append | 404 404 403 404 404 404
  POST /streams/{seq}/finish | 404 404 403 404 404 404
  PUT /bot-status            | 404 404 403 404 404 404

room_request_bodies:
  POST /streams/{seq}/append: "{'offset':0,'text':'hello'}"
  PUT /bot-status: "{'offset':0,'text':'hello'}"
  POST /streams: "{'client_id':'{uuid}','content':'hello'}"
  POST /streams/{seq}/finish: "{'client_id':'{uuid}','content':'hello'}"

resources:
  stream_seq: seq bot POST /rooms/{room_id}/streams {'client_id':'{uuid}'}

valid_requests: |
  bot POST /rooms/{room_id}/streams {'client_id':'{uuid}'}
  bot GET /rooms/{room_id}/streams/{stream_seq}
  bot POST /rooms/{room_id}/streams/{stream_seq}/append
  bot POST /rooms/{room_id}/streams/{stream_seq}/finish
  bot PUT /rooms/{room_id}/bot-status

request_types:
  startStream: io.kodama.feature.streams.StreamRoutes$StartRequest
  appendStream: io.kodama.feature.streams.StreamRoutes$AppendRequest
  finishStream: io.kodama.feature.streams.StreamRoutes$FinishRequest
  setBotStatus: io.kodama.feature.streams.StreamRoutes$StatusRequest

unchecked_room_writers:
  .*\.StreamExpiry: completes an action that was checked
