# docs/reference/schema.md explains the values.

users:
  erasure: cleared. An anonymous row remains as the author of messages.
  retention: none
  hold: preserved. In `held_people`.
  archive: included. In `account.json`.
  export: partial. No passwords. A managed user becomes a guest.
  not_exported: Passwords, passkeys, two-factor authentication and sessions
  expiry: grows. One row for each account, including deleted ones.

former_usernames:
  erasure: deleted
  retention: none
  hold: omitted account
  archive: included. In `usernames.json`.
  export: omitted
  not_exported: Former usernames
  expiry: grows. One row for each replaced username.

profiles:
  erasure: deleted
  retention: none
  hold: preserved. In `held_texts`. Except working hours.
  archive: included. In `account.json`.
  export: partial. No application data.
  not_exported: The application data of rooms and users, and whether they are managed
  expiry: limited. One per user.

pictures:
  erasure: deleted
  retention: none
  hold: omitted images
  archive: included. In `picture.jpg`.
  export: exported
  expiry: limited. One per user.

refresh_families:
  erasure: deleted
  retention: none
  hold: omitted credentials
  archive: included. In `sign-ins.json`.
  export: omitted
  not_exported: Passwords, passkeys, two-factor authentication and sessions
  expiry: job database-cleanup. After `auth.refresh-ttl` without use.

refresh_tokens:
  erasure: deleted
  retention: none
  hold: omitted credentials
  archive: omitted credentials
  export: omitted
  not_exported: Passwords, passkeys, two-factor authentication and sessions
  expiry: follows refresh_families. A refresh also deletes the expired ones.

issued_tokens:
  erasure: deleted
  retention: none
  hold: omitted credentials
  archive: omitted credentials
  export: omitted
  not_exported: API keys, issued tokens, MCP tokens, invitations and reset links
  expiry: job database-cleanup. 90 days after they expire.

api_keys:
  erasure: none
  retention: none
  hold: none
  export: omitted
  not_exported: API keys, issued tokens, MCP tokens, invitations and reset links
  expiry: grows. Only administrators add keys.

codes:
  erasure: deleted. Also invitations to the user's address.
  retention: none
  hold: omitted credentials
  archive: included. In `activity.json`.
  export: omitted
  not_exported: API keys, issued tokens, MCP tokens, invitations and reset links
  expiry: job database-cleanup. 90 days after they expire.

spent_tickets:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: job database-cleanup. When the ticket expires.

external_ids:
  erasure: deleted
  retention: none
  hold: omitted integrations
  archive: included. In `account.json`.
  export: omitted
  not_exported: Links to single sign-on, LDAP and SCIM, and external IDs
  expiry: limited. One per user and room.

team_settings:
  erasure: none
  retention: none
  hold: none
  export: exported
  expiry: limited. One row.
