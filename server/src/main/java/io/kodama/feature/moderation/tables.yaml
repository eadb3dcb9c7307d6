# docs/reference/schema.md explains the values.

user_blocks:
  erasure: deleted
  retention: none
  hold: none
  export: exported
  expiry: limited. One per pair of users.

room_bans:
  erasure: deleted
  retention: none
  hold: none
  export: exported
  expiry: job data-expiry. When the ban ends.

reports:
  erasure: cleared. The reporter's reason, the user's responses, and with `messages=delete` the author's message.
  retention: cleared
  hold: preserved
  export: omitted
  expiry: job data-expiry. 365 days after closing. A member can report a message once.
