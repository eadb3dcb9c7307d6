import type { User } from "../api/schemas.js";

/** The sign-in state of the origin. All tabs share one session. */
export type SessionState =
  /** `restore` has not completed yet. */
  | { readonly status: "restoring" }
  | { readonly status: "signed_out" }
  | { readonly status: "signed_in"; readonly user: User };

export interface AccessToken {
  readonly value: string;
  /** The expiry time by the local clock; absent if unknown. */
  readonly expiresAtMs?: number | undefined;
}

/** Supplies access tokens to the HTTP API and the WebSocket connection. `Session` implements it. */
export interface TokenSource {
  /**
   * Returns an access token that is not about to expire. Any error other than
   * `UnauthenticatedError` is treated as temporary.
   *
   * @param rejected a token that the server rejected or that is about to expire; the result must be
   *     a different token
   * @throws UnauthenticatedError if the user must sign in again
   */
  accessToken(rejected?: string): Promise<AccessToken>;
}

/** The persisted form of a session. */
export interface StoredSession {
  readonly user: User;
  readonly accessToken: string;
  readonly refreshToken: string;
  /** The expiry time of the access token by the local clock. */
  readonly expiresAtMs: number;
  /** From this time on, the access token is refreshed before use. */
  readonly renewAtMs: number;
}

/**
 * Persists the session. A value that one tab writes under a lock must be visible to the next tab
 * that acquires the lock. IndexedDB guarantees this. `localStorage` does not across processes, and
 * reusing a stale refresh token revokes the session.
 */
export interface TokenStore {
  load(): Promise<StoredSession | undefined>;
  /**
   * Saves the session, or deletes it if `undefined`. Resolves when other tabs can read the change.
   */
  save(session: StoredSession | undefined): Promise<void>;
  /** Calls `changed` when another tab saves. Returns a function that unsubscribes. */
  watch(changed: () => void): () => void;
}
