# docs/reference/schema.md explains the values.

health_findings:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: job health-checks. When the problem ends.

health_incidents:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: job health-checks. When the problem ends.

health_notifications:
  erasure: deleted
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: job health-notifications
