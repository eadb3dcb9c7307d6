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

job_processes:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: limited. One per process, until its shutdown or for a day after its crash.

job_skipped_items:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: limited. Deleted after 90 days, when the next item is skipped.
