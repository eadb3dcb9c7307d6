# docs/reference/schema.md explains the values.

scim_users:
  erasure: deleted
  retention: none
  hold: omitted account
  archive: included. In `scim.json`.
  export: omitted
  not_exported: Links to single sign-on, LDAP and SCIM, and external IDs
  expiry: limited. One per user.
