# docs/reference/schema.md explains the values.

saved_messages:
  erasure: deleted
  retention: deleted
  hold: none
  export: exported
  expiry: limited. One per message and user.
