# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /requests | 200 200 200 403

# The message of these tables is a poll that asks for confirmation. RequestsIT checks the rights on tasks and approvals.
group_authorization: |
  PUT /messages/{seq}/request          | 422 422 422 404 404 404
  DELETE /messages/{seq}/request       | 204 204 204 404 404 404
  PUT /messages/{seq}/request/response | 403 403 403 404 404 404
  POST /messages/{seq}/reminders       | 200 200 200 404 404 404
  GET /requests                        | 200 200 200 404 404 404

direct_authorization: |
  PUT /messages/{seq}/request          | 404 404 422 404 404 404
  DELETE /messages/{seq}/request       | 404 404 204 404 404 404
  PUT /messages/{seq}/request/response | 404 404 403 404 404 404
  POST /messages/{seq}/reminders       | 404 404 200 404 404 404
  GET /requests                        | 404 404 200 404 404 404

room_request_bodies:
  PUT /messages/{seq}/request: "{'kind':'task','assignee_ids':['1']}"
  PUT /messages/{seq}/request/response: "{'status':'done'}"

resources:
  task_seq: seq user PUT /rooms/{room_id}/messages/{seq}/request {'kind':'task','assignee_ids':['{member_id}']}

valid_requests: |
  user PUT /rooms/{room_id}/messages/{seq}/request {'kind':'task','assignee_ids':['{member_id}'],'needs_all':true,'due_date':'2027-01-31'}
  member PUT /rooms/{room_id}/messages/{task_seq}/request/response {'status':'done'}
  user POST /rooms/{room_id}/messages/{task_seq}/reminders

updates_without_resource: |
  /rooms/{room_id}/messages/{seq}/request
  /rooms/{room_id}/messages/{seq}/request/response

request_types:
  setRequest: io.kodama.core.protocol.RequestInput
  respondToRequest: io.kodama.feature.requests.RequestRoutes$ResponseRequest

unchecked_room_writers:
  .*\.RequestFollowUps: returns the request of an absent assignee, on behalf of the server
