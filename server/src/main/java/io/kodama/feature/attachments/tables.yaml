# docs/reference/schema.md explains the values.

files:
  erasure: optional. Unsent files are always deleted.
  retention: deleted
  hold: preserved. In `held_files`.
  archive: included. In `messages.json`. Except unsent files.
  export: partial. No unsent files.
  not_exported: Unsent files, and the forwards, buttons, blocks and data of scheduled messages
  expiry: grows. Set quotas or a retention period. Unsent files expire after 2 days.

file_texts:
  erasure: optional
  retention: deleted
  hold: preserved. Transcripts, in `held_files`. The text of a document is derived from its file.
  archive: included. In `transcripts.json`. Only transcripts.
  export: exported. Transcripts. The text of a document is extracted again.
  expiry: grows. One per attached document or transcribed voice message, until the file is deleted.

document_texts:
  erasure: optional
  retention: deleted
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: grows. One per distinct document, until its last file is deleted.

file_copies:
  erasure: none
  retention: deleted
  hold: preserved
  export: exported
  expiry: grows. One per forwarded file.

removed_files:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: job file-cleanup. After `files.removed-ttl`.

uploads:
  erasure: cleared. The upload expires at once.
  retention: cleared
  hold: omitted drafts
  archive: omitted internal
  export: internal
  expiry: job upload-expiry. After 1 day.

upload_parts:
  erasure: expires
  retention: none
  hold: omitted drafts
  archive: omitted internal
  export: internal
  expiry: follows uploads

arriving_files:
  erasure: expires
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: job storage-usage

file_figures:
  erasure: kept. Only the user ID.
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: limited. One per user and room.

file_moves:
  erasure: expires
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: job storage-usage

thumbnail_jobs:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: job thumbnail-generation
