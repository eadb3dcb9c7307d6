# docs/reference/schema.md explains the values.

bots:
  erasure: deleted
  retention: none
  hold: omitted integrations
  archive: omitted integrations
  export: partial. No URLs or secrets.
  not_exported: Incoming and outgoing webhooks, and the tokens, URLs and secrets of bots
  expiry: limited. Only administrators add bots.

bot_tokens:
  erasure: expires. The tokens are revoked at once.
  retention: none
  hold: omitted credentials
  archive: omitted credentials
  export: omitted
  not_exported: Incoming and outgoing webhooks, and the tokens, URLs and secrets of bots
  expiry: job data-expiry. 1 day after the revocation.

webhooks:
  erasure: kept. Webhooks belong to the room.
  retention: none
  hold: omitted integrations
  archive: included. In `activity.json`.
  export: omitted
  not_exported: Incoming and outgoing webhooks, and the tokens, URLs and secrets of bots
  expiry: limited. 50 per room.

webhook_writers:
  erasure: deleted
  retention: none
  hold: omitted integrations
  archive: omitted integrations
  export: internal
  expiry: follows webhooks

listeners:
  erasure: kept. Paused until a room admin confirms or deletes it.
  retention: none
  hold: omitted integrations
  archive: included. In `activity.json`.
  export: omitted
  not_exported: Incoming and outgoing webhooks, and the tokens, URLs and secrets of bots
  expiry: limited. 20 per room, or one per managed room.

untold:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: limited. Each failure deletes the webhook's failures that are older than 30 days.
