# docs/reference/schema.md explains the values.

rooms:
  erasure: kept. Names, topics and application data belong to the room.
  retention: none
  hold: preserved. In `held_texts`.
  archive: included. In `rooms.json`.
  export: partial. No application data. A managed room becomes a group without an owner.
  not_exported: The application data of rooms and users, and whether they are managed
  expiry: limited. Creating rooms is rate limited, and owners can delete them.

room_members:
  erasure: kept. The user leaves all rooms except direct conversations.
  retention: none
  hold: preserved. In `held_members`.
  archive: included. In `rooms.json`.
  export: partial. No former members, read markers or notification levels.
  not_exported: The audit log with its retention period, past memberships, and join, leave and rename events
  expiry: limited. One per room and user.

room_events:
  erasure: kept. Only the user ID.
  retention: none
  hold: omitted events
  archive: omitted events
  export: omitted
  not_exported: The audit log with its retention period, past memberships, and join, leave and rename events
  expiry: limited. 500 per room.

device_cursors:
  erasure: deleted
  retention: none
  hold: omitted preferences
  archive: omitted internal
  export: omitted
  not_exported: Read positions, followed threads, and the recipients of @handle and @here
  expiry: job data-expiry. When no cursor of the device has moved for 365 days.

default_channels:
  erasure: none
  retention: none
  hold: none
  export: omitted
  not_exported: The choice of default channels
  expiry: limited. At most 20 rows.

deleted_rooms:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: job database-cleanup
