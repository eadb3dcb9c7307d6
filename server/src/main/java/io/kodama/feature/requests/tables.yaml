# docs/reference/schema.md explains the values.

request_entries:
  erasure: kept. Only IDs that the message also has. The user's open parts return to their requesters.
  retention: deleted
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: limited. One per task or approval, and one per open assignee. That of a confirmation request expires after 30 days.
