# docs/reference/schema.md explains the values.

identities:
  erasure: deleted
  retention: none
  hold: omitted credentials
  archive: included. In `sign-ins.json`.
  export: omitted
  not_exported: Links to single sign-on, LDAP and SCIM, and external IDs
  expiry: limited. 20 per user.

expected_identities:
  erasure: deleted
  retention: none
  hold: omitted credentials
  archive: omitted administration
  export: omitted
  not_exported: Links to single sign-on, LDAP and SCIM, and external IDs
  expiry: limited. Only administrators add them.

passkeys:
  erasure: deleted
  retention: none
  hold: omitted credentials
  archive: included. In `sign-ins.json`.
  export: omitted
  not_exported: Passwords, passkeys, two-factor authentication and sessions
  expiry: limited. 20 per user.

second_steps:
  erasure: deleted
  retention: none
  hold: omitted credentials
  archive: included. In `sign-ins.json`.
  export: omitted
  not_exported: Passwords, passkeys, two-factor authentication and sessions
  expiry: limited. One per user.

recovery_codes:
  erasure: deleted
  retention: none
  hold: omitted credentials
  archive: omitted credentials
  export: omitted
  not_exported: Passwords, passkeys, two-factor authentication and sessions
  expiry: follows second_steps

sign_in_codes:
  erasure: deleted
  retention: none
  hold: omitted credentials
  archive: omitted credentials
  export: internal
  expiry: follows refresh_families
