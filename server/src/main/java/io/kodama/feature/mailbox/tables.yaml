# docs/reference/schema.md explains the values.

room_addresses:
  erasure: none
  retention: none
  hold: omitted integrations
  export: omitted
  not_exported: The email addresses of rooms, and the links from later replies to their threads
  expiry: follows webhooks

email_keys:
  erasure: none
  retention: none
  hold: none
  export: omitted
  not_exported: The email addresses of rooms, and the links from later replies to their threads
  expiry: follows rooms
