# docs/reference/schema.md explains the values.

job_attempts:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: job database-cleanup. After 30 days.
