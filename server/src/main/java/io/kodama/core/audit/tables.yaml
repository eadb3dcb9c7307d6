# docs/reference/schema.md explains the values.

audit_log:
  erasure: cleared. The actions remain, without names and addresses.
  retention: none
  hold: none
  export: omitted
  expiry: grows. Rejected sign-ins expire after 90 days.
