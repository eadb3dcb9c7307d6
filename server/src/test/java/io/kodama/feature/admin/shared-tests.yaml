# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /stats                                                | 403 403 200 200
  GET /admin/metrics                                        | 403 403 200 200
  POST /admin/users                                         | 403 403 201 201
  POST /admin/user-actions                                  | 403 403 200 200
  POST /admin/tokens                                        | 403 403 200 200
  POST /admin/rooms                                         | 403 403 201 201
  POST /admin/admins                                        | 403 403 200 200
  GET /admin/users                                          | 403 403 200 200
  PATCH /admin/users/{user_id}                              | 403 403 200 200
  DELETE /admin/users/{user_id}                             | 403 403 204 204
  POST /admin/users/{user_id}/reset                         | 403 403 200 200
  GET /admin/users/{user_id}/credentials                    | 403 403 200 200
  DELETE /admin/users/{user_id}/credentials/{credential_id} | 403 403 204 404
  GET /admin/settings                                       | 403 403 200 200
  PATCH /admin/settings                                     | 403 403 200 200
  GET /admin/config                                         | 403 403 200 200
  PATCH /admin/config                                       | 403 403 200 200
  GET /admin/audit                                          | 403 403 200 200
  GET /admin/api-keys                                       | 403 403 200 200
  POST /admin/api-keys                                      | 403 403 201 201
  DELETE /admin/api-keys/{key_id}                           | 403 403 404 404

user_manager_operations: |
  GET /admin/users
  PATCH /admin/users/{user_id}
  POST /admin/user-actions

authorization_parameters:
  key_id: '0'

resources:
  key_id: key_id admin POST /admin/api-keys {'name':'{name}'}
  reset_code: code admin POST /admin/users/{user_id}/reset

valid_requests: |
  admin DELETE /admin/users/{user_id}/credentials/{sign_in_id}
  admin POST /admin/users {'users':[{'username':'{name}'}]}
  admin POST /admin/admins {'usernames':['{username}']}

request_types:
  applyUserAction: io.kodama.feature.admin.BulkUserRoutes$BulkRequest
  changePerson: io.kodama.feature.admin.AdminUserRoutes$UpdateUserRequest
  changeSettings: io.kodama.core.api.SettingsUpdate io.kodama.feature.admin.ServerSettingsRoutes$BlockedWordsUpdate io.kodama.feature.admin.ServerSettingsRoutes$LinkPreviewsUpdate io.kodama.feature.admin.ServerSettingsRoutes$AuditUpdate io.kodama.feature.admin.ServerSettingsRoutes$MeetingsUpdate
  createApiKey: io.kodama.feature.admin.ApiKeyRoutes$CreateKeyRequest
  createUsers: io.kodama.feature.admin.ProvisioningRoutes$CreateUsersRequest
  issueTokens: io.kodama.feature.admin.AdminRoutes$IssueTokensRequest
  createRooms: io.kodama.feature.admin.AdminRoomRoutes$CreateRoomsRequest
  nameAdmins: io.kodama.feature.admin.AdminRoutes$AppointAdminsRequest
  updateConfig: io.kodama.core.settings.ConfigChange

updates_without_resource: |
  /admin/config

list_parameters:
  external_id: unknown
  after: $earlier
  active_since: $earlier $recently
  inactive_since: $earlier
  listAudit.user_id: $me 77
  listAudit.room_id: 1 78
  action: signed_in settings_changed
  exclude: signed_in
  since: $earlier $recently
  until: $earlier

list_passes:
  me /admin/users\?.*(?<! page 2): the first page has the exact number of matches
  me /admin/users\?.*(two_factor|source|last_seen|active_since).*: these values are derived from several tables
  me /admin/users\?.*(query=|role=|status=deactivated).*: sorts the matches of a filter that has no index in this order
  me /admin/audit\?until=.*: finds the highest number in the range, because numbers need not follow the clock

empty_lists:
  getSettings: a setting

list_orders: |
  /admin/users?sort=name&order=desc | users | user_id | SELECT user_id FROM users JOIN user_summaries USING (user_id) WHERE NOT is_bot ORDER BY split_part(search_key, chr(10), 2) DESC, user_id DESC
  /admin/users?sort=username&status=deactivated | users | user_id | SELECT user_id FROM users JOIN user_summaries USING (user_id) WHERE deactivated ORDER BY username_key
  /admin/users?sort=role&order=desc | users | user_id | SELECT user_id FROM users JOIN user_summaries USING (user_id) WHERE NOT is_bot ORDER BY is_admin, is_user_manager, NOT is_guest, user_id DESC
  /admin/users?sort=status | users | user_id | SELECT user_id FROM users JOIN user_summaries USING (user_id) WHERE NOT is_bot ORDER BY deactivated, user_id
  /admin/users?sort=source&two_factor=true | users | user_id | SELECT user_id FROM users JOIN user_summaries USING (user_id) WHERE NOT is_bot AND two_factor ORDER BY source, user_id
  /admin/users?sort=last_seen&query=account1 | users | user_id | SELECT user_id FROM users JOIN user_summaries USING (user_id) WHERE username LIKE 'account1%' ORDER BY date_trunc('second', last_used_at) DESC, user_id DESC
  /admin/audit?user_id=$me | entries | target | SELECT target FROM audit_log WHERE $me IN (user_id, issuer_id) OR target = '$me' ORDER BY number DESC
  /admin/audit?room_id=78 | entries | target | SELECT target FROM audit_log WHERE 78 = ANY (room_ids) ORDER BY number DESC
  /admin/audit?action=user_banned&until=$earlier | entries | target | SELECT target FROM audit_log WHERE action = 'user_banned' AND at < '$earlier' ORDER BY number DESC
  /admin/audit?since=$earlier&exclude=signed_in | entries | target | SELECT target FROM audit_log WHERE action <> 'signed_in' AND at >= '$earlier' ORDER BY number DESC

room_rule_readers:
  .*\.ServerSettingsRoutes: displays or copies it

unchecked_room_writers:
  feature\.admin\..*: acts for a server administrator
