export const texts = {
  "mcp.title": "AI assistants (MCP)",
  "mcp.denied":
    "You do not have permission to use AI assistants, including those that you have already connected. Contact an administrator.",
  "mcp.hint":
    "An AI assistant that supports the Model Context Protocol (MCP) can search, read and send messages on your behalf. It can access only what you can.",
  "mcp.name": "Assistant name",
  "mcp.add": "Add an assistant",
  "mcp.url": "Server URL",
  "mcp.token.hint":
    "Enter it in the assistant as a bearer token. It is shown only once and is valid until you remove the assistant.",
  "mcp.url.hint":
    "Enter it in the assistant, then allow access when asked. If the assistant needs a token instead, add it below.",
  "mcp.scope.read": "Read only",
  "mcp.scope.read.hint":
    "Search and read all your conversations, including private ones, and find people.",
  "mcp.scope.write": "Read and write",
  "mcp.scope.write.hint": "Also send messages in your name.",
  "consent.title": "Allow {name} to access your account?",
  "consent.account": "Account",
  "consent.publisher": "Published by",
  "consent.redirect": "Redirects to",
  "consent.scope": "Access",
  "consent.warning":
    "The assistant's name is not verified. Continue only if you started this connection and trust the site it redirects to.",
  "consent.warning.loopback":
    "An app on this device will get access, and its name is not verified. Continue only if you just started this connection.",
  "consent.allow": "Allow",
  "consent.deny": "Deny",
  "consent.revoke": "You can remove the assistant in Settings at any time.",
  "consent.limit": "You have too many assistants. Remove one in Settings, then try again.",
  "consent.invalid": "The assistant cannot connect",
  "consent.invalid.hint":
    "No access was granted. Remove this server from the assistant and add it again.",
  "consent.return": "Return to {host}",
} as const;
