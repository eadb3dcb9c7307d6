# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /admin/calls/relay | 403 403 200 200

group_authorization: |
  GET /call          | 404 404 404 404 404 404
  POST /call         | 422 422 422 404 404 404
  POST /call/leave   | 204 204 204 404 404 404
  POST /call/decline | 204 204 204 404 404 404

direct_authorization: |
  GET /call          | 404 404 404 404 404 404
  POST /call         | 404 404 422 404 404 404
  POST /call/leave   | 404 404 204 404 404 404
  POST /call/decline | 404 404 204 404 404 404

room_request_bodies:
  POST /call: "{'session_id':'closed'}"
  POST /call/leave: "{'session_id':'closed'}"

valid_requests: |
  user GET /rooms/{room_id}/call => 404
  user POST /rooms/{room_id}/call => 422

request_types:
  joinCall: io.kodama.feature.calls.CallRoutes$JoinRequest
  leaveCall: io.kodama.feature.calls.CallRoutes$LeaveRequest
  declineCall: io.kodama.feature.calls.CallRoutes$DeclineRequest

room_policy_exemptions:
  /call/(leave|decline): ends the caller's part in a call
  /call: needs a connection; CallRoutesIT and CallExpiryIT test the rules

empty_lists:
  getCallRelay: a setting

unchecked_room_writers:
  .*\.CallMessagePoster: completes an action that was checked
