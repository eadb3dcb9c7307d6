# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /model             | 200 200 200 403
  POST /admin/model/test | 403 403 422 422

group_authorization: |
  GET /model | 200 200 200 404 404 404
  PUT /model | 200 200 403 404 404 404

direct_authorization: |
  GET /model | 404 404 200 404 404 404
  PUT /model | 404 404 403 404 404 404

room_request_bodies:
  PUT /model: "{'allowed':true}"

valid_requests: |
  admin POST /admin/model/test => 422

request_types:
  setRoomModel: io.kodama.feature.models.ModelRoutes$RoomModel
  testModel: io.kodama.core.settings.ConfigChange

ungated_routes:
  PUT /rooms/:room_id/model: the previous release calls no model, so it has nothing to enforce
  POST /admin/model/test: stores nothing

room_policy_exemptions:
  /model: an archived room can still be translated, so its admins can still forbid that
