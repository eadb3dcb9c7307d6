# docs/reference/schema.md explains the values.

drafts:
  erasure: deleted
  retention: none. It applies once the message is sent.
  hold: omitted drafts
  archive: included. In `drafts.json`.
  export: omitted
  not_exported: Drafts
  expiry: limited. For each user, 500 drafts of 1 MiB in total, and the rows of about 1,000 deleted ones.
