# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /blocks                               | 200 200 200 403
  PUT /blocks/{user_id}                     | 422 204 204 403
  DELETE /blocks/{user_id}                  | 422 204 204 403
  GET /admin/reports                        | 403 403 200 200
  PATCH /admin/reports/{report_id}          | 403 403 404 404
  DELETE /admin/reports/{report_id}/message | 403 403 404 404

group_authorization: |
  POST /messages/{seq}/report | 201 201 201 404 404 404
  GET /bans                   | 200 200 403 404 404 404
  PUT /bans/OTHER_MEMBER      | 204 204 403 404 404 404
  PUT /bans/OTHER_ADMIN       | 204 403 403 404 404 404
  PUT /bans/STRANGER          | 204 204 403 404 404 404
  DELETE /bans/OTHER_MEMBER   | 204 204 403 404 404 404

direct_authorization: |
  POST /messages/{seq}/report | 404 404 201 404 404 404
  GET /bans                   | 404 404 403 404 404 404
  PUT /bans/OTHER_MEMBER      | 404 404 403 404 404 404
  DELETE /bans/OTHER_MEMBER   | 404 404 403 404 404 404

guest_authorization: |
  PUT /blocks/{user_id}    | 404
  DELETE /blocks/{user_id} | 404
  PUT /bans/STRANGER       | 404

authorization_parameters:
  report_id: '0'

room_request_bodies:
  POST /messages/{seq}/report: "{'reason':'spam'}"
  PUT /bans/OTHER_MEMBER: '{}'
  PUT /bans/OTHER_ADMIN: '{}'
  PUT /bans/STRANGER: '{}'

resources:
  report_id: report_id member POST /rooms/{room_id}/messages/{seq}/report {'reason':'Spam'}

valid_requests: |
  user PUT /rooms/{room_id}/bans/{member_id}
  user DELETE /rooms/{room_id}/bans/{member_id}
  user PUT /blocks/{member_id}
  user DELETE /blocks/{member_id}
  member POST /rooms/{room_id}/messages/{seq}/report

request_types:
  banUser: io.kodama.feature.moderation.BanRoutes$BanRequest
  reportMessage: io.kodama.feature.moderation.ReportRoutes$ReportRequest
  updateReport: io.kodama.feature.moderation.ReportRoutes$ReportUpdate

room_policy_exemptions:
  .*/report: only server administrators see it

message_table_statements:
  insert_report: The caller makes the message local.

room_rule_readers:
  .*\.BanRoutes: passes it to the policy
