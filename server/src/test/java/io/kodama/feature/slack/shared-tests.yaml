# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /views                           | 200 200 200 403
  POST /views/{view_id}/actions        | 404 404 404 403
  POST /views/{view_id}/submit         | 404 404 404 403
  POST /views/{view_id}/close          | 404 404 404 403
  GET /bots/{user_id}/home             | 200 200 200 403
  POST /bots/{user_id}/home            | 404 404 404 403
  GET /shortcuts                       | 200 200 200 403
  POST /bots/{user_id}/shortcuts       | 404 404 404 403
  GET /admin/slack/unsupported-methods | 403 403 200 200

group_authorization: |
  POST /ephemeral-messages/actions | 404 404 404 404 404 404
  POST /messages/{seq}/actions     | 404 404 404 404 404 404
  GET /agent-threads               | 200 200 200 404 404 404

direct_authorization: |
  POST /ephemeral-messages/actions | 404 404 404 404 404 404
  POST /messages/{seq}/actions     | 404 404 404 404 404 404
  GET /agent-threads               | 404 404 200 404 404 404

room_request_bodies:
  POST /messages/{seq}/actions: "{'control_id':'x'}"
  POST /ephemeral-messages/actions: "{'button_token':'x','control_id':'x'}"

valid_requests: |
  user GET /bots/{bot_id}/home
  user POST /rooms/{room_id}/messages/{app_seq}/actions {'control_id':'{control_id}'}
  user POST /rooms/{room_id}/ephemeral-messages/actions {'button_token':'{button_token}','control_id':'{control_id}'}
  user POST /bots/{app_id}/shortcuts {'callback_id':'file','room_id':'{room_id}','seq':1,'message_id':'{message_id}'}
  user POST /bots/{home_id}/home
  user POST /views/{view_id}/actions {'control_id':'{control_id}'}
  user POST /views/{view_id}/submit {'version':1}
  user POST /views/{view_id}/close

request_types:
  sendAction: io.kodama.feature.integrations.interactions.ControlAction
  sendEphemeralAction: io.kodama.feature.slack.interactions.EphemeralAction
  runShortcut: io.kodama.feature.slack.interactions.ShortcutRoutes$RunRequest
  sendViewAction: io.kodama.feature.integrations.interactions.ControlAction
  submitView: io.kodama.feature.slack.views.ViewRoutes$SubmitRequest
  closeView: io.kodama.feature.slack.views.ViewRoutes$CloseRequest
  openBotTab: io.kodama.feature.slack.views.HomeRoutes$OpenRequest

list_parameters:
  tab_id: tab

room_rule_readers:
  .*\.MembershipMethods: passes it to the policy
  .*\.Conversation: displays or copies it
  .*\.SlackChannels: prefers rooms that are not archived
  .*\.SettingsMethods: reports that nothing would change

unchecked_room_writers:
  .*\.BotRooms: completes an action that was checked

viewer_creators: |
  SlackEvents

caller_creators: |
  WebApiRoutes
