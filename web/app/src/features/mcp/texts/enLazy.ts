export const texts = {
  "mcp.title": "AI assistants (MCP)",
  "mcp.hint":
    "An AI assistant that supports the Model Context Protocol (MCP) can search, read and send messages on your behalf. It can access only what you can.",
  "mcp.name": "Assistant name",
  "mcp.add": "Add an assistant",
  "mcp.url": "Server URL",
  "mcp.token.hint":
    "Enter it in the assistant as a bearer token. It is shown only once and is valid until you remove the assistant.",
} as const;
