# docs/reference/schema.md explains the values.

sidebars:
  erasure: deleted
  retention: none
  hold: omitted preferences
  archive: included. In `sidebar.json`.
  export: exported
  expiry: limited. One per user.
