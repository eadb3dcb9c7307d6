# docs/contribute/shared-tests.md explains the sections.

authorization: |
  POST /rooms                           | 201 201 201 403
  GET /rooms                            | 200 200 200 403
  GET /channels                         | 200 200 200 403
  GET /admin/rooms                      | 403 403 200 200
  GET /admin/owned-rooms?user_ids=1     | 403 403 200 200
  GET /admin/rooms/{room_id}            | 403 403 200 200
  PATCH /admin/rooms/{room_id}          | 403 403 200 200
  DELETE /admin/rooms/{room_id}         | 403 403 204 404
  GET /admin/rooms/{room_id}/successors | 403 403 200 200
  GET /admin/default-channels           | 403 403 200 200
  PUT /admin/default-channels           | 403 403 422 422

group_authorization: |
  GET /                               | 200 200 200 404 404 404
  PATCH /                             | 200 200 403 404 404 404
  DELETE /                            | 204 403 403 404 404 204
  POST /join                          | 204 204 204 404 404 404
  POST /leave                         | 204 204 204 404 404 404
  GET /members                        | 200 200 200 404 404 404
  PUT /members/STRANGER member        | 204 204 403 404 404 404
  PUT /members/STRANGER admin         | 204 403 403 404 404 404
  PUT /members/FORMER member          | 204 204 403 404 404 404
  PUT /members/OTHER_MEMBER member    | 204 204 403 404 404 404
  PUT /members/OTHER_MEMBER admin     | 204 403 403 404 404 404
  PUT /members/OTHER_ADMIN member     | 204 403 403 404 404 404
  PUT /members/OWNER admin            | 403 403 403 404 404 404
  PUT /members/OTHER_MEMBER owner     | 204 403 403 404 404 404
  PUT /members/STRANGER owner         | 422 403 403 404 404 404
  DELETE /members/OTHER_MEMBER        | 204 204 403 404 404 404
  DELETE /members/OTHER_ADMIN         | 204 403 403 404 404 404
  DELETE /members/OWNER               | 204 403 403 404 404 404
  DELETE /members/ADMIN               | 204 204 403 404 404 404
  DELETE /members/MEMBER              | 204 204 204 404 404 404
  DELETE /members/STRANGER            | 404 404 403 404 404 404
  PUT /direct-members/OTHER_MEMBER    | 204 204 403 404 404 404
  PUT /direct-members/ADMIN           | 204 403 403 404 404 404
  DELETE /direct-members/OTHER_MEMBER | 422 422 403 404 404 404
  DELETE /direct-members/OTHER_ADMIN  | 422 403 403 404 404 404
  GET /events                         | 200 200 200 404 404 404

channel_authorization: |
  GET /      | 200 200 200 200 200 200
  POST /join | 204 204 204 204 204 204

direct_authorization: |
  GET /                               | 404 404 200 404 404 404
  PATCH /                             | 404 404 403 404 404 404
  DELETE /                            | 404 404 403 404 404 404
  POST /join                          | 404 404 204 404 404 404
  POST /leave                         | 404 404 403 404 404 404
  GET /members                        | 404 404 200 404 404 404
  PUT /members/STRANGER member        | 404 404 403 404 404 404
  PUT /members/OTHER_MEMBER admin     | 404 404 403 404 404 404
  DELETE /members/OTHER_MEMBER        | 404 404 403 404 404 404
  DELETE /members/MEMBER              | 404 404 403 404 404 404
  PUT /direct-members/OTHER_MEMBER    | 404 404 403 404 404 404
  DELETE /direct-members/OTHER_MEMBER | 404 404 403 404 404 404
  GET /events                         | 404 404 200 404 404 404

guest_authorization: |
  POST /rooms                         | 422
  PUT /members/STRANGER member        | 403
  PUT /members/FORMER member          | 403
  PUT /direct-members/OTHER_MEMBER    | 403
  DELETE /direct-members/OTHER_MEMBER | 403

room_request_bodies:
  PATCH /: "{'name':'renamed'}"

resources:
  room_id: room_id user POST /rooms {'room_type':'group','name':'Shop','member_ids':['{member_id}']}
  channel_id: room_id user POST /rooms {'room_type':'channel','name':'{name}'}
  app_room_id: room_id user POST /rooms {'room_type':'direct','member_ids':['{app_id}']}

valid_requests: |
  user POST /rooms {'room_type':'group','name':'Shop','member_ids':['{member_id}']}
  member POST /rooms/{channel_id}/join
  member POST /rooms/{room_id}/leave
  user PUT /rooms/{room_id}/members/{member_id}
  user DELETE /rooms/{room_id}/members/{member_id}
  user PUT /rooms/{room_id}/direct-members/{member_id}
  admin GET /admin/owned-rooms?user_ids={member_id}
  admin PUT /admin/default-channels {'room_ids':[]}
  user DELETE /rooms/{room_id}/direct-members/{member_id} => 422

request_types:
  putDefaultChannels: io.kodama.feature.rooms.DefaultChannelRoutes$ReplaceRequest
  createRoom: io.kodama.feature.rooms.RoomRoutes$CreateRoomRequest
  changeRoom: io.kodama.feature.rooms.RoomSettingsRoutes$UpdateRoomRequest
  changeKeptRoom: io.kodama.feature.rooms.RoomManagementRoutes$UpdateRoomRequest
  putMember: io.kodama.feature.rooms.MemberRoutes$PutMemberRequest

updates_without_resource: |
  /admin/default-channels

room_policy_exemptions:
  /(join|leave): allowed in an archived room; BansIT and MembersIT test the other rules

list_parameters:
  listRooms.query: team
  findChannels.query: team quiz
  listAllRooms.query: team quiz
  listOwnedRooms.user_ids: 31,32,33
  getRoom.include: threads
  from_seq: '100'
  to_seq: '100'

list_passes:
  me /admin/rooms\?sort=largest&(query=team|state=archived|state=ownerless).*: sorts the matches by a value of another table
  me /admin/rooms/1/successors\?query=maria: loads the matches, which grow with the organization

list_orders: |
  /admin/rooms?state=ownerless | rooms | room_id | SELECT room_id FROM rooms r LEFT JOIN file_figures ON kind = 'room' AND id = room_id WHERE room_type <> 'direct' AND NOT EXISTS (SELECT FROM room_members m JOIN users USING (user_id) WHERE room_id = r.room_id AND role = 'owner' AND NOT deactivated AND NOT is_guest) ORDER BY room_id DESC
  /admin/rooms?query=1 | rooms | room_id | SELECT room_id FROM rooms r LEFT JOIN file_figures ON kind = 'room' AND id = room_id WHERE room_type <> 'direct' AND name LIKE '%1%' ORDER BY room_id DESC
  /admin/rooms?sort=largest | rooms | room_id | SELECT room_id FROM rooms r LEFT JOIN file_figures ON kind = 'room' AND id = room_id WHERE room_type <> 'direct' ORDER BY coalesce(bytes, 0) DESC, room_id DESC
  /admin/rooms?sort=largest&state=ownerless&query=team | rooms | room_id | SELECT room_id FROM rooms r LEFT JOIN file_figures ON kind = 'room' AND id = room_id WHERE room_type <> 'direct' AND NOT EXISTS (SELECT FROM room_members m JOIN users USING (user_id) WHERE room_id = r.room_id AND role = 'owner' AND NOT deactivated AND NOT is_guest) ORDER BY coalesce(bytes, 0) DESC, room_id DESC
  /admin/rooms/1/successors?query=11 | users | user_id | SELECT user_id FROM room_members JOIN users USING (user_id) WHERE room_id = 1 AND role <> 'owner' AND search_key LIKE '%11%' AND NOT deactivated AND NOT is_bot ORDER BY role, joined_at LIMIT 45
  /admin/rooms/1/successors?query=3 | users | user_id | SELECT user_id FROM room_members JOIN users USING (user_id) WHERE room_id = 1 AND role <> 'owner' AND search_key LIKE '%3%' AND NOT deactivated AND NOT is_bot ORDER BY role, joined_at LIMIT 45
  /admin/rooms/1/successors?query=account4 | users | user_id | SELECT user_id FROM room_members JOIN users USING (user_id) WHERE room_id = 1 AND role <> 'owner' AND search_key LIKE '%account4%' AND NOT deactivated AND NOT is_bot ORDER BY role, joined_at LIMIT 45

room_rule_readers:
  .*\.MemberRoutes: passes it to the policy
  .*\.ChannelRoutes: displays or copies it
  .*\.(RoomComparisons|RoomSettingsRoutes): reports that nothing would change

unchecked_room_writers:
  .*\.RoomManagementRoutes: acts for a server administrator
  .*\.(RoomAdminService|InitialSettings): completes an action that was checked
