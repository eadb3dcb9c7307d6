# docs/reference/schema.md explains the values.

assistant_tokens:
  erasure: deleted
  retention: none
  hold: omitted credentials
  archive: included. In `sign-ins.json`.
  export: omitted
  not_exported: API keys, issued tokens, MCP tokens, invitations and reset links
  expiry: limited. 20 per user.

oauth_clients:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: limited. 10,000 unused ones. Each registration deletes the expired ones.

oauth_grants:
  erasure: deleted
  retention: none
  hold: omitted credentials
  archive: omitted credentials
  export: omitted
  not_exported: API keys, issued tokens, MCP tokens, invitations and reset links
  expiry: follows assistant_tokens

oauth_tokens:
  erasure: deleted
  retention: none
  hold: omitted credentials
  archive: omitted credentials
  export: omitted
  not_exported: API keys, issued tokens, MCP tokens, invitations and reset links
  expiry: follows oauth_grants
