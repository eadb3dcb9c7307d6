# docs/reference/schema.md explains the values.

user_erasures:
  erasure: expires
  retention: none
  hold: none
  export: internal
  expiry: job user-erasure
