# docs/reference/schema.md explains the values.

calls:
  erasure: expires
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: job call-messages

call_participants:
  erasure: expires
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: job call-expiry
