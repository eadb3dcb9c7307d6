# docs/reference/schema.md explains the values.

search_replicas:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: job data-expiry. An hour after the last renewal.
