# docs/reference/schema.md explains the values.

user_groups:
  erasure: none
  retention: none
  hold: none
  export: exported
  expiry: limited. Only administrators and directories add groups.

group_members:
  erasure: deleted
  retention: none
  hold: omitted account
  archive: included. In `groups.json`.
  export: exported
  expiry: follows user_groups

group_rooms:
  erasure: none
  retention: none
  hold: none
  export: exported
  expiry: follows user_groups

group_room_grants:
  erasure: deleted
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: limited. One per room and user.

group_sync_queue:
  erasure: expires
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: job group-room-sync
