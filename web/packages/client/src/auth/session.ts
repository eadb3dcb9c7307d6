import { KodamaApi } from "../api/kodama-api.js";
import type {
  Credentials,
  FirstAccount,
  Grant,
  PasswordReset,
  Registration,
} from "../api/signin/types.js";
import type { User } from "../api/users/types.js";
import { NetworkError, ProblemError, UnauthenticatedError } from "../errors.js";
import { Cell } from "../runtime/readable.js";
import { monotonicMs } from "../runtime/timing.js";
import type { Readable } from "../runtime/types.js";
import { detectStorage, type Storage } from "../storage/detect-storage.js";
import type { Locks } from "../storage/types.js";
import type { AccessToken, SessionState, StoredSession, TokenSource, TokenStore } from "./types.js";

export interface SessionOptions {
  /** Scheme, host and port of the server; default: the page's own origin. */
  readonly baseUrl?: string | undefined;
  /** Default: IndexedDB where there is one, else memory. */
  readonly store?: TokenStore | undefined;
  /** Default: the Web Locks API, else leases in IndexedDB, else within this process. */
  readonly locks?: Locks | undefined;
  readonly fetch?: typeof fetch | undefined;
}

const LOCK_NAME = "kodama:session";

/** Well within the time that a lock may be held. */
const REFRESH_TIMEOUT_MS = 15_000;
/** A refresh that failed so soon is repeated at once: both tries end while the lock is held. */
const RETRY_WINDOW_MS = 4_000;
const LOGOUT_TIMEOUT_MS = 5_000;

/**
 * One sign-in, shared by all tabs of the origin. Access tokens are renewed when they are asked for
 * and about to expire. A refresh token that was exchanged is not used again, because that ends the
 * session: tabs take turns under a lock, and read again what another has saved before they use
 * anything. Only when the answer was lost is the same token tried again, which the server allows for
 * a moment. The session is over when the server itself says so; whatever else comes back, from a
 * proxy or a hotel's network, is no answer, and it is asked again later.
 */
export class Session implements TokenSource {
  /** The HTTP API as whoever is signed in. */
  readonly api: KodamaApi;
  readonly #anonymousApi: KodamaApi;
  readonly #fetch: typeof fetch | undefined;
  readonly #state = new Cell<SessionState>({ status: "restoring" });
  readonly #store: Promise<TokenStore>;
  readonly #locks: Promise<Locks>;
  #current: StoredSession | undefined;
  #restored: Promise<void> | undefined;
  #renewal: Promise<StoredSession> | undefined;
  #unwatch: (() => void) | undefined;
  #closed = false;

  constructor(options: SessionOptions = {}) {
    const { baseUrl, store, locks } = options;
    this.#fetch = options.fetch;
    this.#anonymousApi = new KodamaApi({
      baseUrl,
      fetch: options.fetch,
      timeoutMs: REFRESH_TIMEOUT_MS,
    });
    this.api = new KodamaApi({ baseUrl, fetch: options.fetch, tokens: this });
    let detected: Promise<Storage> | undefined;
    const storage = () => {
      detected ??= detectStorage();
      return detected;
    };
    this.#store = Promise.resolve(store ?? storage().then((found) => found.tokens));
    this.#locks = Promise.resolve(locks ?? storage().then((found) => found.locks));
  }

  /** Who is signed in; changes in other tabs are seen too. */
  get state(): Readable<SessionState> {
    return this.#state;
  }

  /** Whoever is signed in; `undefined` while nobody is, or before `restore`. */
  get user(): User | undefined {
    return this.#current?.user;
  }

  /** Reads what is kept; call it once at the start. No network. */
  async restore(): Promise<User | undefined> {
    await this.#restore();
    return this.user;
  }

  login(credentials: Credentials): Promise<User> {
    return this.#signIn(() => this.#anonymousApi.login(credentials));
  }

  /** Makes an account and signs in as it. */
  register(account: Registration): Promise<User> {
    return this.#signIn(() => this.#anonymousApi.register(account));
  }

  /** Makes the first account of a new server and signs in as it. */
  setUp(account: FirstAccount): Promise<User> {
    return this.#signIn(() => this.#anonymousApi.setUp(account));
  }

  /** Chooses a new password by a code from an administrator, and signs in. */
  resetPassword(reset: PasswordReset): Promise<User> {
    return this.#signIn(() => this.#anonymousApi.resetPassword(reset));
  }

  /** Signs in by any other call that lets somebody in, made without a token. */
  enter(signIn: (api: KodamaApi) => Promise<Grant>): Promise<User> {
    return this.#signIn(() => signIn(this.#anonymousApi));
  }

  /** Signs out all tabs. The server is told as well as it can be; this never rejects. */
  async logout(): Promise<void> {
    await this.#restore().catch(() => {});
    let ended = this.#current;
    try {
      const store = await this.#store;
      await (await this.#locks).hold(LOCK_NAME, async () => {
        ended = (await store.load()) ?? ended;
        await store.save(undefined);
      });
    } catch {
      // The store is out of order; what this tab knows is forgotten all the same.
    }
    this.#setCurrent(undefined);
    if (ended) {
      await this.#revoke(ended).catch(() => {});
    }
  }

  /**
   * A token that is good for a while. While the server cannot be reached, one that is good for less
   * than that will do.
   */
  async accessToken(rejected?: string): Promise<AccessToken> {
    await this.#restore();
    let session = this.#current;
    if (!session) {
      throw signedOutError();
    }
    if (!isUsable(session, rejected)) {
      session = await this.#renew(rejected);
    }
    if (session.accessToken === rejected) {
      // That renewal was under way before the token it had brought was refused.
      session = await this.#renew(rejected);
    }
    return { value: session.accessToken, expiresAtMs: session.expiresAtMs };
  }

  /** Stops to watch other tabs. */
  close(): void {
    this.#closed = true;
    this.#unwatch?.();
  }

  /** Once, but again after it failed. */
  #restore(): Promise<void> {
    this.#restored ??= this.#load().catch((error: unknown) => {
      this.#restored = undefined;
      throw error;
    });
    return this.#restored;
  }

  async #load(): Promise<void> {
    const store = await this.#store;
    if (!this.#unwatch && !this.#closed) {
      this.#unwatch = store.watch(() => void this.#reload(store));
    }
    this.#setCurrent(await store.load());
  }

  async #reload(store: TokenStore): Promise<void> {
    try {
      this.#setCurrent(await store.load());
    } catch {
      // The next use reads it again, under the lock.
    }
  }

  async #signIn(signIn: () => Promise<Grant>): Promise<User> {
    await this.#restore().catch(() => {});
    const session = toStoredSession(await signIn());
    const store = await this.#store;
    await (await this.#locks).hold(LOCK_NAME, () => store.save(session));
    this.#setCurrent(session);
    return session.user;
  }

  /** One renewal at a time in this tab, and under the lock one in all tabs. */
  #renew(rejected: string | undefined): Promise<StoredSession> {
    this.#renewal ??= this.#locks
      .then((locks) => locks.hold(LOCK_NAME, () => this.#renewLocked(rejected)))
      .finally(() => {
        this.#renewal = undefined;
      });
    return this.#renewal;
  }

  async #renewLocked(rejected: string | undefined): Promise<StoredSession> {
    const store = await this.#store;
    const stored = await store.load();
    if (!stored) {
      this.#setCurrent(undefined);
      throw signedOutError();
    }
    if (isUsable(stored, rejected)) {
      this.#setCurrent(stored);
      return stored;
    }
    let renewed: StoredSession;
    try {
      renewed = await this.#refresh(stored.refreshToken);
    } catch (error) {
      if (isSessionEnded(error)) {
        const now = await store.load();
        if (now && now.refreshToken !== stored.refreshToken) {
          // This tab slept for longer than a lock is kept, and in another somebody signed in again.
          return await this.#renewLocked(rejected);
        }
        await store.save(undefined);
        this.#setCurrent(undefined);
        throw signedOutError(error);
      }
      if (stored.accessToken !== rejected && stored.expiresAtMs > Date.now()) {
        this.#setCurrent(stored);
        return stored;
      }
      throw error;
    }
    // First of all: the old refresh token must not be found by anybody any more.
    await store.save(renewed);
    this.#setCurrent(renewed);
    return renewed;
  }

  /** The next tokens for this one; asked for once more when the first answer may have been lost. */
  async #refresh(refreshToken: string): Promise<StoredSession> {
    const startMs = monotonicMs();
    try {
      return toStoredSession(await this.#anonymousApi.refresh(refreshToken));
    } catch (error) {
      if (!isResponseLost(error) || monotonicMs() - startMs > RETRY_WINDOW_MS) {
        throw error;
      }
      return toStoredSession(await this.#anonymousApi.refresh(refreshToken));
    }
  }

  async #revoke(session: StoredSession): Promise<void> {
    let { accessToken, refreshToken } = session;
    if (session.expiresAtMs <= Date.now()) {
      ({ accessToken, refreshToken } = await this.#anonymousApi.refresh(refreshToken));
    }
    const tokens = { accessToken: async () => ({ value: accessToken }) };
    const api = new KodamaApi({ baseUrl: this.api.baseUrl, fetch: this.#fetch, tokens });
    await api.logout(refreshToken, { signal: AbortSignal.timeout(LOGOUT_TIMEOUT_MS) });
  }

  #setCurrent(session: StoredSession | undefined): void {
    this.#current = session;
    const before = this.#state.get();
    if (!session) {
      if (before.status !== "signed_out") {
        this.#state.set({ status: "signed_out" });
      }
    } else if (before.status !== "signed_in" || !isSameUser(before.user, session.user)) {
      this.#state.set({ status: "signed_in", user: session.user });
    }
  }
}

function signedOutError(cause?: unknown): UnauthenticatedError {
  return new UnauthenticatedError("not signed in", { cause });
}

/** Whether the server itself says that the session has ended. */
function isSessionEnded(error: unknown): boolean {
  return error instanceof ProblemError && error.code === "invalid_refresh_token";
}

/** Whether what came back, if anything, was not from the server, which may have done its work. */
function isResponseLost(error: unknown): boolean {
  return error instanceof NetworkError || (error instanceof ProblemError && error.code === "");
}

/**
 * Renewed at four fifths of its life, but no earlier than a minute before its end.
 *
 * @throws NetworkError when this is not what the server answers
 */
function toStoredSession(grant: Grant): StoredSession {
  if (!grant?.user?.userId || !grant.accessToken || !grant.refreshToken || !(grant.expiresIn > 0)) {
    throw new NetworkError("unexpected response");
  }
  const lifetimeMs = grant.expiresIn * 1000;
  const expiresAtMs = Date.now() + lifetimeMs;
  return {
    user: grant.user,
    accessToken: grant.accessToken,
    refreshToken: grant.refreshToken,
    expiresAtMs,
    renewAtMs: expiresAtMs - Math.min(lifetimeMs / 5, 60_000),
  };
}

function isUsable(session: StoredSession, rejected: string | undefined): boolean {
  return session.accessToken !== rejected && Date.now() < session.renewAtMs;
}

function isSameUser(a: User, b: User): boolean {
  return a.userId === b.userId && a.username === b.username && a.displayName === b.displayName;
}
