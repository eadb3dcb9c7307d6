/** An MCP client, such as an AI assistant, that acts on a user's behalf. */
export interface McpClient {
  readonly assistantId: string;
  readonly name: string;
  readonly createdAt: string;
  /** The time of last use, accurate to an hour; absent if never used. */
  readonly usedAt?: string;
  /** Present for an OAuth grant, and if an administrator or an API key issued the creating token. */
  readonly expiresAt?: string;
  /** Present for an OAuth grant. Other clients can read and write. */
  readonly scope?: McpScope;
  /** The host that received an OAuth grant. */
  readonly redirectHost?: string;
}

/** The tools that an MCP client may call. `write` includes `read`. */
export type McpScope = "read" | "write";

/** An OAuth authorization request that awaits the user's decision. */
export interface McpConsent {
  /** Chosen by the client and not verified. */
  readonly clientName: string;
  /** The host of the client's metadata document, if it has one. */
  readonly clientHost?: string;
  readonly redirectHost: string;
  /** Whether the redirect leads to the user's own device. */
  readonly loopback: boolean;
  /** The widest scope that can be granted; absent if there is an error. */
  readonly scope?: McpScope;
  /** Why the request cannot be approved. */
  readonly error?: string;
  /** Returns the error or the denial to the client. */
  readonly cancelUrl: string;
}

/** A new MCP client. The token is returned only once. */
export interface CreatedMcpClient extends McpClient {
  readonly token: string;
  readonly url: string;
}
