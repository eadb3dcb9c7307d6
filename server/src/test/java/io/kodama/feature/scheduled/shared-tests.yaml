# docs/contribute/shared-tests.md explains the sections.

authorization: |
  POST /scheduled                  | 201 404 404 403
  GET /scheduled                   | 200 200 200 403
  PATCH /scheduled/{scheduled_id}  | 200 404 404 403
  DELETE /scheduled/{scheduled_id} | 204 404 404 403

resources:
  scheduled_id: scheduled_id user POST /scheduled {'room_id':'{room_id}','client_id':'{uuid}','content':'Later','send_at':'{tomorrow}'}

valid_requests: |
  bot POST /scheduled {'room_id':'{room_id}','client_id':'{uuid}','content':'Later','send_at':'{tomorrow}'}

request_types:
  scheduleMessage: io.kodama.feature.scheduled.ScheduledMessageRoutes$ScheduleRequest io.kodama.core.api.MessageRoutes$SendMessageRequest
  updateScheduledMessage: io.kodama.feature.scheduled.ScheduledMessageRoutes$EditRequest

unchecked_room_writers:
  .*\.ScheduledMessageSender: appends the drafts that the intake has checked
