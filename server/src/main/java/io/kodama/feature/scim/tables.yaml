# docs/reference/schema.md explains the values.

scim_users:
  erasure: deleted
  retention: none
  hold: omitted account
  archive: included. In `scim.json`.
  export: omitted
  expiry: limited. One per user.
