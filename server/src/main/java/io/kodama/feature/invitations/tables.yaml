# docs/reference/schema.md explains the values.

code_uses:
  erasure: deleted
  retention: none
  hold: none
  export: internal
  expiry: follows codes
