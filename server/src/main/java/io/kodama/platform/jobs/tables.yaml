# docs/reference/schema.md explains the values.

job_attempts:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: job database-cleanup. After 30 days.

job_leases:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: limited. One per job.
