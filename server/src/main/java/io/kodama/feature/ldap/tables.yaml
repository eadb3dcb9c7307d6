# docs/reference/schema.md explains the values.

ldap_users:
  erasure: deleted
  retention: none
  hold: omitted account
  archive: included. In `ldap.json`.
  export: omitted
  not_exported: Links to single sign-on, LDAP and SCIM, and external IDs
  expiry: limited. One per user.

ldap_sync:
  erasure: cleared. The reports keep only their counts.
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: limited. One row.
