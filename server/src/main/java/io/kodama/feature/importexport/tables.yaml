# docs/reference/schema.md explains the values.

imported:
  erasure: cleared. Source IDs can contain names, so hashes replace them.
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: grows. One per imported user, room, group, block and ban.

imported_messages:
  erasure: none
  retention: kept. Another import must not restore the message.
  hold: omitted internal
  export: internal
  expiry: grows. One per imported message.

imported_files:
  erasure: none
  retention: deleted
  hold: omitted internal
  export: internal
  expiry: grows. One per imported file.

import_runs:
  erasure: deleted. Reports that name the user.
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: job data-expiry. After 7 days.

export_runs:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: job data-expiry. After 7 days.
