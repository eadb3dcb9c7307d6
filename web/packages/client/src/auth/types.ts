import type { User } from "../api/users/types.js";

/** Who is signed in, in this origin: all tabs share one session. */
export type SessionState =
  /** `restore` has not answered yet. */
  | { readonly status: "restoring" }
  | { readonly status: "signed_out" }
  | { readonly status: "signed_in"; readonly user: User };

export interface AccessToken {
  readonly value: string;
  /** When it dies, by this machine's clock; absent when unknown. */
  readonly expiresAtMs?: number | undefined;
}

/** Where calls and the live connection get their tokens. `Session` is one. */
export interface TokenSource {
  /**
   * A token that is still good for a while.
   *
   * @param rejected a token that the server took no more, or that is about to expire: the answer is
   *     another one
   * @throws UnauthenticatedError when there can be none any more; anything else: try again later
   */
  accessToken(rejected?: string): Promise<AccessToken>;
}

/** What is kept of a sign-in. */
export interface StoredSession {
  readonly user: User;
  readonly accessToken: string;
  readonly refreshToken: string;
  /** When the access token dies, by this machine's clock. */
  readonly expiresAtMs: number;
  /** From when on it is renewed before it is used. */
  readonly renewAtMs: number;
}

/**
 * Where a sign-in is kept. All tabs must see one value: what one has written, another reads as soon
 * as it holds the lock the writer held. (IndexedDB promises that; localStorage does not between
 * processes, and a stale refresh token that is used again ends the session.)
 */
export interface TokenStore {
  load(): Promise<StoredSession | undefined>;
  /** `undefined` removes. Resolves when another tab can read it. */
  save(session: StoredSession | undefined): Promise<void>;
  /** Calls back when another tab has saved. */
  watch(changed: () => void): () => void;
}
