# docs/reference/schema.md explains the values.

emoji:
  erasure: kept. Emoji belong to the server.
  retention: none
  hold: omitted images
  archive: included. In `activity.json`.
  export: exported
  expiry: limited. 2,000.
