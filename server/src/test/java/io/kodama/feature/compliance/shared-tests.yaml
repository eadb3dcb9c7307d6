# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /users/me/archive              | 200 200 200 403
  GET /admin/users/{user_id}/archive | 403 403 200 200
  GET /admin/holds                   | 403 403 200 200
  POST /admin/holds                  | 403 403 201 201
  DELETE /admin/holds/{hold_id}      | 403 403 404 404
  GET /admin/holds/{hold_id}/archive | 403 403 404 404

group_authorization: |
  GET /retention    | 200 200 200 404 404 200
  PUT /retention    | 403 403 403 404 404 200
  DELETE /retention | 403 403 403 404 404 200

direct_authorization: |
  GET /retention    | 404 404 200 404 404 200
  PUT /retention    | 404 404 403 404 404 200
  DELETE /retention | 404 404 403 404 404 200

authorization_parameters:
  hold_id: '0'

room_request_bodies:
  PUT /retention: "{'retention_days':30}"

resources:
  hold_id: hold_id admin POST /admin/holds {'room_id':'{room_id}','reason':'Audit'}

valid_requests: |
  admin PUT /rooms/{room_id}/retention
  admin DELETE /rooms/{room_id}/retention

request_types:
  putRetention: io.kodama.feature.compliance.RetentionRoutes$RetentionRequest
  makeHold: io.kodama.feature.compliance.LegalHoldRoutes$CreateHoldRequest
