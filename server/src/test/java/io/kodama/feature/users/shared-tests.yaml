# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /users/me                      | 200 200 200 403
  PATCH /users/me                    | 200 200 200 403
  PUT /users/me/picture              | 422 422 422 403
  DELETE /users/me/picture           | 200 200 200 403
  GET /users/me/state?include=blocks | 200 200 200 403
  GET /profile-changes               | 200 200 200 403
  GET /users                         | 200 200 200 403
  GET /users/{user_id}               | 200 200 200 403
  GET /users/{user_id}/presence      | 200 200 200 403
  GET /users/{user_id}/profile       | 200 200 200 403
  GET /directory                     | 200 200 200 403
  POST /admin/people/preview         | 403 403 422 422

guest_authorization: |
  GET /users/{user_id}          | 404
  GET /users/{user_id}/presence | 404
  GET /users/{user_id}/profile  | 404

user_manager_operations: |
  POST /admin/people/preview

resources:
  picture_id: picture_url user PUT /users/me/picture png

valid_requests: |
  user PATCH /users/me {'status':{'text':'Away'},'working_hours':{'days':[1],'from':'09:00','to':'17:00','time_zone':'UTC'}}
  admin POST /admin/people/preview username

request_types:
  changeSelf: io.kodama.feature.users.UserRoutes$UpdateProfileRequest

list_parameters:
  findUsers.room_id: 1&query=maria 1&query=account 2&query=account
  listDirectory.query: account maria quigley sales legal maria+sales
  ids: 1,2,3

list_passes:
  \w+ /(users|directory)\?.*query=(account|maria|legal)(\+sales)?: ranks the matches, which grow with the organization

empty_lists:
  getUserProfile: one user, whose array names the synced fields
  listProfileChanges: only the changes since the previous call, from an index

list_orders: |
  /directory | users | user_id | SELECT user_id FROM users WHERE NOT is_bot AND NOT deactivated ORDER BY split_part(search_key, chr(10), 2), user_id
  /directory?query=sales | users | user_id | SELECT user_id FROM users JOIN profiles USING (user_id) WHERE department = 'sales' ORDER BY split_part(search_key, chr(10), 2), user_id
