# docs/reference/schema.md explains the values.

ldap_users:
  erasure: deleted
  retention: none
  hold: none
  export: omitted
  expiry: limited. One per user.

ldap_sync:
  erasure: cleared. The reports keep only their counts.
  retention: none
  hold: none
  export: internal
  expiry: limited. One row.
