# docs/reference/schema.md explains the values.

scim_users:
  erasure: deleted
  retention: none
  hold: none
  export: omitted
  expiry: limited. One per user.
