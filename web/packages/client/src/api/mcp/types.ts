/** An MCP client, such as an AI assistant, that acts on a user's behalf. */
export interface McpClient {
  readonly assistantId: string;
  readonly name: string;
  readonly createdAt: string;
  /** The time of last use, accurate to an hour; absent if never used. */
  readonly usedAt?: string;
  /** Present if it was created with a token that an administrator or an API key issued. */
  readonly expiresAt?: string;
}

/** A new MCP client. The token is returned only once. */
export interface CreatedMcpClient extends McpClient {
  readonly token: string;
  readonly url: string;
}
