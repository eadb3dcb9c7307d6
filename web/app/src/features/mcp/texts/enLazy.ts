export const texts = {
  "mcp.title": "Assistants",
  "mcp.hint":
    "An assistant that speaks the Model Context Protocol (MCP) can find, read and write messages for you: what you can see and do, and nothing else.",
  "mcp.name": "Name of the assistant",
  "mcp.add": "Add an assistant",
  "mcp.url": "Address",
  "mcp.token.hint":
    "Enter it in the assistant as a bearer token. It is shown only now, and works until you remove the assistant.",
} as const;
