# docs/reference/schema.md explains the values.

slack_channels:
  erasure: kept. Only the user ID.
  retention: none
  hold: omitted integrations
  archive: omitted integrations
  export: omitted
  not_exported: The purpose and creator that Slack bots have set for channels
  expiry: follows rooms

agent_threads:
  erasure: deleted. Those of a bot. A title is also deleted with the first message of its thread.
  retention: deleted
  hold: preserved. In `held_texts`.
  archive: omitted integrations
  export: omitted
  not_exported: The thread titles and suggested prompts of bots
  expiry: follows rooms

slack_unsupported_methods:
  erasure: deleted
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: limited. 100 per bot.

bot_subscriptions:
  erasure: deleted
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: follows bots

bot_events:
  erasure: expires
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: job slack-cleanup. After 1 day.

bot_views:
  erasure: deleted
  retention: none
  hold: omitted integrations
  archive: omitted integrations
  export: omitted
  not_exported: The modals and Home tabs of bots
  expiry: job data-expiry. Modals after 7 days. A Home tab stays until the bot replaces it.

bot_socket_tickets:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: limited. 50 per bot token.

bot_socket_calls:
  erasure: expires
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: job slack-cleanup
