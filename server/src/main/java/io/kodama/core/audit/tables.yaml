# docs/reference/schema.md explains the values.

audit_log:
  erasure: cleared. The actions remain, without names and addresses.
  retention: none
  hold: preserved. Except rejected sign-ins, and the names of a deleted user.
  archive: omitted administration
  export: omitted
  not_exported: The audit log with its retention period, past memberships, and join, leave and rename events
  expiry: grows. Job `data-expiry` applies `audit_retention_days`, if an administrator sets it. Rejected sign-ins expire after 90 days.

audit_log_queue:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: job audit-log-stream. When logged, or after 10 to 20 minutes if `log.audit` is off.
