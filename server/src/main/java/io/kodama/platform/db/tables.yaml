# docs/reference/schema.md explains the values.

installation:
  erasure: kept. Only the user ID.
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: limited. A nightly backup that you move or delete yourself leaves one row, and so does each name in `auth.admins`.

flyway_schema_history:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: limited. One per migration.

change_log:
  erasure: kept. Only IDs, until the rows expire.
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: job change-log-cleanup. After 5 to 10 minutes.
