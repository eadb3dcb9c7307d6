# docs/reference/schema.md explains the values.

letters:
  erasure: deleted
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: job email-delivery

email_usage:
  erasure: deleted
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: limited. Each check of the rate limit deletes the user's expired rows.

email_changes:
  erasure: deleted
  retention: none
  hold: omitted credentials
  archive: included. In `email.json`.
  export: internal
  expiry: job database-cleanup. After 24 hours.
