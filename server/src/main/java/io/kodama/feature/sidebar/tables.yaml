# docs/reference/schema.md explains the values.

sidebars:
  erasure: deleted
  retention: none
  hold: none
  export: exported
  expiry: limited. One per user.
