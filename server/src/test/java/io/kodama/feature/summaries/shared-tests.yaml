# docs/contribute/shared-tests.md explains the sections. No model is connected in these tests.

group_authorization: |
  POST /summaries | 403 403 403 404 404 404

direct_authorization: |
  POST /summaries | 404 404 403 404 404 404

room_request_bodies:
  POST /summaries: "{'language':'en','after_seq':0}"

valid_requests: |
  user POST /rooms/{room_id}/summaries {'language':'en','after_seq':0,'up_to_seq':1} => 403

request_types:
  summarizeMessages: io.kodama.feature.summaries.SummaryRoutes$SummaryRequest

ungated_routes:
  POST /rooms/:room_id/summaries: stores nothing, and `Models` checks its own gate

room_policy_exemptions:
  /summaries: only reads
