# docs/reference/schema.md explains the values.

emoji:
  erasure: kept. Emoji belong to the server.
  retention: none
  hold: none
  export: exported
  expiry: limited. 2,000.
