# docs/reference/schema.md explains the values.

saved_messages:
  erasure: deleted
  retention: deleted
  hold: omitted preferences
  archive: included. In `saved.json`.
  export: exported
  expiry: limited. One per message and user.
