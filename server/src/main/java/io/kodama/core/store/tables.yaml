# docs/reference/schema.md explains the values.

messages:
  erasure: optional
  retention: cleared. A tombstone of about 500 bytes remains until the room is deleted.
  hold: preserved
  archive: included. In `messages.json`.
  export: exported
  expiry: grows. Set a retention period.

message_changes:
  erasure: optional. The user is always removed from the voters of polls.
  retention: cleared
  hold: preserved
  archive: included. In `messages.json`, `reactions.json`, `calls.json` and `request-responses.json`.
  export: exported
  expiry: grows. At most one per message.

database_epochs:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: limited. The last 100.

room_epochs:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: limited. At most 100 per room.

reactions:
  erasure: optional
  retention: deleted
  hold: preserved
  archive: included. In `reactions.json`.
  export: exported
  expiry: limited. Per message and user, 20 current and 100 removed ones.

message_responses:
  erasure: deleted. The totals remain.
  retention: deleted
  hold: preserved. Except anonymous voters.
  archive: included. In `responses.json`.
  export: partial. No anonymous voters.
  not_exported: The voters of anonymous polls
  expiry: limited. Two per message and user.

mentions:
  erasure: kept. Only the user ID.
  retention: deleted
  hold: omitted internal
  archive: omitted internal
  export: partial. No recipients of group mentions or keywords.
  not_exported: Read positions, followed threads, and the recipients of @handle and @here
  expiry: limited. One per message and user.

thread_followers:
  erasure: deleted
  retention: kept. It has no content.
  hold: omitted preferences
  archive: included. In `activity.json`.
  export: omitted
  not_exported: Read positions, followed threads, and the recipients of @handle and @here
  expiry: grows. One per thread and user, until the room is deleted.

reply_blocks:
  erasure: kept. Only the user ID.
  retention: cleared
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: grows. About one per 112 replies of a long thread, until the room is deleted.

large_threads:
  erasure: deleted
  retention: kept. It has no content.
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: grows. One per thread with many followers, until the room is deleted.

outdated_threads:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: job thread-counts. 15 minutes after the last reply.

queued_forwards:
  erasure: expires
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: job database-cleanup. When stored, or after 2 days.

remote_authors:
  erasure: kept. Only the user ID and sequence numbers.
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: limited. One per room and user.

remote_departures:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: job database-cleanup

remote_erasures:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: job database-cleanup
