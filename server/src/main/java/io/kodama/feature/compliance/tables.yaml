# docs/reference/schema.md explains the values.

room_retention:
  erasure: none
  retention: none
  hold: none
  export: exported
  expiry: follows rooms

legal_holds:
  erasure: kept. Until the hold is released.
  retention: none
  hold: preserved
  archive: omitted held
  export: omitted
  not_exported: Legal holds and the data that only they preserve
  expiry: job database-cleanup. After the release.

held_messages:
  erasure: kept. Until the hold is released.
  retention: kept. Until the hold is released.
  hold: preserved
  archive: omitted held
  export: omitted
  not_exported: Legal holds and the data that only they preserve
  expiry: grows. Release the hold.

held_texts:
  erasure: kept. Until the hold is released.
  retention: kept. Until the hold is released.
  hold: preserved
  archive: omitted held
  export: omitted
  not_exported: Legal holds and the data that only they preserve
  expiry: grows. Release the hold.

held_files:
  erasure: kept. Until the hold is released.
  retention: kept. Until the hold is released.
  hold: preserved
  archive: omitted held
  export: omitted
  not_exported: Legal holds and the data that only they preserve
  expiry: grows. Release the hold.

held_people:
  erasure: kept. Until the hold is released.
  retention: none
  hold: preserved
  archive: omitted held
  export: omitted
  not_exported: Legal holds and the data that only they preserve
  expiry: grows. Release the hold.

former_room_names:
  erasure: deleted
  retention: none
  hold: omitted internal
  archive: included. In `rooms.json`.
  export: internal
  expiry: job data-expiry. When the user has joined again.

held_responses:
  erasure: kept. Until the hold is released.
  retention: kept. Until the hold is released.
  hold: preserved
  archive: omitted held
  export: omitted
  not_exported: Legal holds and the data that only they preserve
  expiry: grows. Release the hold.

held_members:
  erasure: kept. Until the hold is released.
  retention: none
  hold: preserved
  archive: omitted held
  export: omitted
  not_exported: Legal holds and the data that only they preserve
  expiry: grows. Release the hold.
