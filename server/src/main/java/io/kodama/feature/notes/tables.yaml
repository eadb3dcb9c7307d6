# docs/reference/schema.md explains the values.

note_versions:
  erasure: optional. The current version of a note that others have edited remains.
  retention: deleted
  hold: preserved
  archive: included. In `note-versions.json`.
  export: omitted
  not_exported: Earlier versions of shared notes
  expiry: limited. 50 per note.
