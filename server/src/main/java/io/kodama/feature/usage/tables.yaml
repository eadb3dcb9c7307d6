usage_cursors:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: job data-expiry. When the room is deleted.

usage_days:
  erasure: none
  retention: none
  hold: none
  export: omitted
  not_exported: Usage statistics and the days on which users were active
  expiry: job data-expiry. After 400 days.

user_activity:
  erasure: deleted
  retention: none
  hold: omitted account
  archive: included. In `usage.json`.
  export: omitted
  not_exported: Usage statistics and the days on which users were active
  expiry: limited. One per user, with the last 400 days.
