# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /users/me/notifications                | 200 200 200 403
  PUT /users/me/notifications                | 204 204 204 403
  PUT /users/me/notifications/keywords       | 204 204 204 403
  PUT /users/me/notifications/pause          | 204 204 204 403
  DELETE /users/me/notifications/pause       | 204 204 204 403
  PUT /users/me/notifications/large-channels | 204 204 204 403
  GET /users/me/notifications/email          | 200 200 200 403
  PATCH /users/me/notifications/email        | 204 204 204 403
  PUT /users/me/locale                       | 204 204 204 403
  POST /push/test                            | 200 200 200 403
  GET /push                                  | 200 200 200 403
  GET /devices                               | 200 200 200 403
  PUT /devices/{device_id}/push              | 204 204 204 403
  DELETE /devices/{device_id}/push           | 204 204 204 403
  GET /admin/users/{user_id}/deliveries      | 403 403 200 200

group_authorization: |
  GET /messages/{seq}/delivery | 200 200 200 404 404 404
  GET /notifications           | 200 200 200 404 404 404
  PUT /notifications           | 204 204 204 404 404 404

direct_authorization: |
  GET /messages/{seq}/delivery | 404 404 200 404 404 404
  GET /notifications           | 404 404 200 404 404 404
  PUT /notifications           | 404 404 204 404 404 404

authorization_parameters:
  device_id: phone-1

room_request_bodies:
  PUT /notifications: "{'level':'mentions'}"

valid_requests: |
  user PUT /devices/{name}/push
  user DELETE /devices/{name}/push
  anonymous GET /email/unsubscribe/{name} => 404
  anonymous POST /email/unsubscribe/{name} => 404

request_types:
  subscribeDevice: io.kodama.feature.notifications.DeviceRoutes$SubscribeRequest
  putNotificationKeywords: io.kodama.feature.notifications.NotificationOptionRoutes$KeywordsRequest
  pauseNotifications: io.kodama.feature.notifications.NotificationOptionRoutes$PauseRequest
  putLargeChannelLevel: io.kodama.feature.notifications.NotificationOptionRoutes$LargeChannelsRequest
  putNotificationSettings: io.kodama.feature.notifications.NotificationSettingsRoutes$GlobalSettings
  putRoomNotificationSettings: io.kodama.feature.notifications.NotificationSettingsRoutes$RoomSettingsRequest
  updateEmailNotificationSettings: io.kodama.feature.notifications.email.EmailNotificationRoutes$EmailSettingsRequest
  setLocale: io.kodama.feature.notifications.email.LocaleRoutes$LocaleRequest

room_policy_exemptions:
  /notifications: changes only the caller's own state

list_parameters:
  listUserDeliveries.seq: 5&room_id=1

message_table_statements:
  upsert_mention_notifications: The view movable_messages keeps these messages local.

library_users:
  feature.notifications.push.rabbit: com.rabbitmq..
