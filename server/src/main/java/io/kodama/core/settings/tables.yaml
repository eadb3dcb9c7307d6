runtime_settings:
  erasure: none
  retention: none
  hold: none
  export: omitted
  expiry: limited. At most 1,000 rows.
