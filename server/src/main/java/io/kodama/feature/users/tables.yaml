# docs/reference/schema.md explains the values.

user_erasures:
  erasure: expires
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: job user-erasure
