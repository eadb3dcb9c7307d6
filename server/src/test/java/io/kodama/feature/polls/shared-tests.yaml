# docs/contribute/shared-tests.md explains the sections.

group_authorization: |
  PUT /messages/{seq}/confirmation    | 204 204 422 404 404 404
  DELETE /messages/{seq}/confirmation | 204 204 422 404 404 404
  PUT /messages/{seq}/vote            | 204 204 204 404 404 404
  GET /messages/{seq}/poll/voters     | 200 200 200 404 404 404
  POST /messages/{seq}/poll/close     | 204 204 204 404 404 404

direct_authorization: |
  PUT /messages/{seq}/confirmation    | 404 404 422 404 404 404
  DELETE /messages/{seq}/confirmation | 404 404 422 404 404 404
  PUT /messages/{seq}/vote            | 404 404 204 404 404 404
  GET /messages/{seq}/poll/voters     | 404 404 200 404 404 404
  POST /messages/{seq}/poll/close     | 404 404 204 404 404 404

room_request_bodies:
  PUT /messages/{seq}/vote: "{'options':[0]}"

valid_requests: |
  user PUT /rooms/{room_id}/messages/{poll_seq}/confirmation
  user DELETE /rooms/{room_id}/messages/{poll_seq}/confirmation
  user PUT /rooms/{room_id}/messages/{poll_seq}/vote
  user GET /rooms/{room_id}/messages/{poll_seq}/poll/voters?option=0
  member POST /rooms/{room_id}/messages/{poll_seq}/poll/close

request_types:
  confirmMessage: io.kodama.feature.polls.PollRoutes$ConfirmRequest
  vote: io.kodama.feature.polls.PollRoutes$VoteRequest

list_parameters:
  option: '0'
  listVoters.seq: '2'
