# The manifest of app.mjs. Paste it when you add the bot.
display_information:
  name: Ops
features:
  bot_user:
    display_name: ops-bot
  app_home:
    home_tab_enabled: true
    messages_tab_enabled: true
    messages_tab_read_only_enabled: false
  shortcuts:
    - { type: global, callback_id: report, name: Report an incident, description: Opens a form }
  slash_commands:
    - { command: /deploy, description: Ask for approval of a deployment, usage_hint: TARGET }
    - { command: /incident, description: Report an incident }
    - { command: /transcript, description: Upload the history as a file }
oauth_config:
  scopes:
    bot: [app_mentions:read, channels:history, groups:history, im:history, chat:write, commands, files:write]
settings:
  event_subscriptions:
    bot_events: [app_home_opened, app_mention, message.channels, message.groups, message.im]
  interactivity:
    is_enabled: true
  socket_mode_enabled: true
