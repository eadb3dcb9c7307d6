# docs/reference/schema.md explains the values.

scheduled_messages:
  erasure: deleted. A series passes to another member without its text.
  retention: none. It applies once the message is sent.
  hold: preserved. In `held_texts`.
  archive: included. In `scheduled.json`.
  export: partial. No files, forwards, buttons or blocks.
  not_exported: Unsent files, and the forwards, buttons, blocks and data of scheduled messages
  expiry: job data-expiry. Sent and cancelled ones 30 days after `send_at`. A user can have 500 others.
