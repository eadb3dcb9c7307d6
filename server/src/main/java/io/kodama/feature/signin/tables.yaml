# docs/reference/schema.md explains the values.

identities:
  erasure: deleted
  retention: none
  hold: omitted credentials
  archive: included. In `sign-ins.json`.
  export: omitted
  expiry: limited. 20 per user.

expected_identities:
  erasure: deleted
  retention: none
  hold: omitted credentials
  archive: omitted administration
  export: omitted
  expiry: limited. Only administrators add them.

passkeys:
  erasure: deleted
  retention: none
  hold: omitted credentials
  archive: included. In `sign-ins.json`.
  export: omitted
  expiry: limited. 20 per user.

second_steps:
  erasure: deleted
  retention: none
  hold: omitted credentials
  archive: included. In `sign-ins.json`.
  export: omitted
  expiry: limited. One per user.

recovery_codes:
  erasure: deleted
  retention: none
  hold: omitted credentials
  archive: omitted credentials
  export: omitted
  expiry: follows second_steps

sign_in_codes:
  erasure: deleted
  retention: none
  hold: omitted credentials
  archive: omitted credentials
  export: internal
  expiry: follows refresh_families
