/** A program that asks in the person's name. */
export interface McpClient {
  readonly assistantId: string;
  readonly name: string;
  readonly createdAt: string;
  /** To the hour; absent for never. */
  readonly usedAt?: string;
  /** Present if it was created with a token that an administrator or an API key issued. */
  readonly expiresAt?: string;
}

/** A new one; its token is told this once. */
export interface CreatedMcpClient extends McpClient {
  readonly token: string;
  readonly url: string;
}
