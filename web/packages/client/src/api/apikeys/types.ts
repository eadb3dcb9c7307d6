export type ApiKeyRight = "read" | "write" | "manage";

export interface ApiKey {
  readonly keyId: string;
  readonly name: string;
  readonly rights: readonly ApiKeyRight[];
  readonly state: "active" | "expired" | "revoked";
  readonly createdAt: string;
  /** The earlier of the key's own expiry and the end of the maximum lifetime. */
  readonly expiresAt?: string;
  readonly revokedAt?: string;
}

export interface CreatedApiKey extends Omit<ApiKey, "revokedAt"> {
  /** The secret. The server returns it only once. */
  readonly key: string;
}

export interface ApiKeyList {
  /** Newest first. */
  readonly apiKeys: readonly ApiKey[];
  /** Whether the `api-key` setting defines another key. */
  readonly hasConfiguredKey: boolean;
  /** The maximum lifetime in seconds, if there is one. */
  readonly maxLifetimeS?: number;
}

export interface NewApiKey {
  readonly name: string;
  /** Default: all three. */
  readonly rights?: readonly ApiKeyRight[] | undefined;
  /** The lifetime in seconds. Default: the longest that the server allows. */
  readonly expiresIn?: number | undefined;
}
