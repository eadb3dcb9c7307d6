# docs/reference/schema.md explains the values.

code_uses:
  erasure: deleted
  retention: none
  hold: omitted credentials
  archive: omitted internal
  export: internal
  expiry: follows codes
