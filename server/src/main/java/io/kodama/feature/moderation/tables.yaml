# docs/reference/schema.md explains the values.

user_blocks:
  erasure: deleted
  retention: none
  hold: omitted preferences
  archive: included. In `moderation.json`.
  export: exported
  expiry: limited. One per pair of users.

room_bans:
  erasure: deleted
  retention: none
  hold: omitted account
  archive: included. In `moderation.json`.
  export: exported
  expiry: job data-expiry. When the ban ends.

reports:
  erasure: cleared. The reporter's reason, the user's responses, and with `messages=delete` the author's message.
  retention: cleared
  hold: preserved
  archive: included. In `moderation.json`. The user's own part of a reported message is in `messages.json` and `reactions.json`.
  export: omitted
  not_exported: Reports of messages
  expiry: job data-expiry. 365 days after closing. A member can report a message once.
