# docs/contribute/shared-tests.md explains the sections.

authorization: |
  POST /scheduled                  | 201 404 404 403
  GET /scheduled                   | 200 200 200 403
  POST /scheduled/preview          | 200 200 200 403
  PATCH /scheduled/{scheduled_id}  | 200 404 404 403
  DELETE /scheduled/{scheduled_id} | 204 404 404 403

group_authorization: |
  GET /series                          | 200 200 403 404 404 404
  DELETE /series/{scheduled_id}        | 404 404 403 404 404 404
  POST /series/{scheduled_id}/takeover | 404 404 403 404 404 404

direct_authorization: |
  GET /series                          | 404 404 403 404 404 404
  DELETE /series/{scheduled_id}        | 404 404 403 404 404 404
  POST /series/{scheduled_id}/takeover | 404 404 403 404 404 404

room_request_bodies:
  POST /series/{scheduled_id}/takeover: "{'content':'Stand-up'}"

resources:
  series_id: scheduled_id user POST /scheduled {'room_id':'{room_id}','client_id':'{uuid}','content':'Stand-up','repeat':{'kind':'working_days','time':'09:30','time_zone':'Asia/Tokyo'}}
  scheduled_id: scheduled_id user POST /scheduled {'room_id':'{room_id}','client_id':'{uuid}','content':'Later','send_at':'{tomorrow}'}

valid_requests: |
  bot POST /scheduled {'room_id':'{room_id}','client_id':'{uuid}','content':'Later','send_at':'{tomorrow}'}
  user DELETE /rooms/{room_id}/series/{series_id}
  user POST /rooms/{room_id}/series/{series_id}/takeover

ungated_routes:
  POST /scheduled/preview: stores nothing

request_types:
  previewRepeatRule: io.kodama.feature.scheduled.ScheduledMessageRoutes$PreviewRequest
  takeOverRoomSeries: io.kodama.feature.scheduled.RoomSeriesRoutes$TakeOverRequest
  scheduleMessage: io.kodama.feature.scheduled.ScheduledMessageRoutes$ScheduleRequest io.kodama.core.api.MessageRoutes$SendMessageRequest
  updateScheduledMessage: io.kodama.feature.scheduled.ScheduledMessageRoutes$EditRequest

unchecked_room_writers:
  .*\.ScheduledMessageSender: appends the drafts that the intake has checked
