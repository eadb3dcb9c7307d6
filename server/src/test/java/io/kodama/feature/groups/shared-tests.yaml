# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /groups                                       | 200 200 200 403
  GET /groups/{group_id}/members                    | 404 404 404 403
  GET /users/me/groups                              | 200 200 200 403
  GET /admin/groups                                 | 403 403 200 200
  POST /admin/groups                                | 403 403 201 409
  PATCH /admin/groups/{group_id}                    | 403 403 404 404
  DELETE /admin/groups/{group_id}                   | 403 403 404 404
  GET /admin/groups/{group_id}/members              | 403 403 404 404
  PUT /admin/groups/{group_id}/members/{user_id}    | 403 403 404 404
  DELETE /admin/groups/{group_id}/members/{user_id} | 403 403 404 404

guest_authorization: |
  GET /groups                    | 403
  GET /groups/{group_id}/members | 403

authorization_parameters:
  group_id: '0'

resources:
  group_id: group_id admin POST /admin/groups {'handle':'{name}','name':'Group'}

request_types:
  createGroup: io.kodama.feature.groups.AdminGroupRoutes$GroupRequest
  updateGroup: io.kodama.feature.groups.AdminGroupRoutes$GroupRequest

list_parameters:
  group_id: '1'
  listGroups.query: team quiz
  listGroupsAsAdmin.query: team quiz

list_passes:
  me /users/me/groups: has the exact size of the group of all users
