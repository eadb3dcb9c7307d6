import { LocalLocks, MemoryTokenStore, Session, type StoredSession } from "@kodama/client";

export const PASSWORD = "correct horse battery";

export interface Credentials {
  readonly username: string;
  /** Defaults to the password of all test accounts. */
  readonly password?: string;
}

/** The sessions that registrations created and no page has used yet, by username. */
const unused = new Map<string, StoredSession>();

/** Registers a user, and keeps the session for the first call of `createSession`. */
export async function register(
  baseUrl: string,
  username: string,
  displayName: string,
): Promise<StoredSession> {
  const stored = await storedAfter(baseUrl, (session) =>
    session.register({ username, displayName, password: PASSWORD }),
  );
  unused.set(username, stored);
  return stored;
}

/**
 * Returns a session as the app stores it, a different one on each call. The first is the
 * registration's, which saves a password hash. Signing out of it also revokes `Account.token`.
 */
export async function createSession(
  baseUrl: string,
  { username, password = PASSWORD }: Credentials,
): Promise<StoredSession> {
  const stored = unused.get(username);
  unused.delete(username);
  return stored ?? storedAfter(baseUrl, (session) => session.login({ username, password }));
}

async function storedAfter(
  baseUrl: string,
  signIn: (session: Session) => Promise<unknown>,
): Promise<StoredSession> {
  const store = new MemoryTokenStore();
  const session = new Session({ baseUrl, store, locks: new LocalLocks() });
  await signIn(session);
  session.close();
  return (await store.load()) as StoredSession;
}

/** Stores a session in the format of release 1. Runs in the page and must be self-contained. */
export function storeSession(signIn: StoredSession): Promise<void> {
  return new Promise((resolve, reject) => {
    const opening = indexedDB.open("kodama", 1);
    opening.onerror = () => reject(opening.error);
    opening.onupgradeneeded = () => {
      const database = opening.result;
      database.createObjectStore("session");
      database.createObjectStore("leases");
      database
        .createObjectStore("outbox", { keyPath: ["userId", "clientId"] })
        .createIndex("by_owner", ["userId", "owner", "order"]);
    };
    opening.onsuccess = () => {
      const writing = opening.result.transaction("session", "readwrite");
      writing.objectStore("session").put(signIn, "session");
      writing.onabort = () => reject(writing.error);
      writing.oncomplete = () => {
        opening.result.close();
        resolve();
      };
    };
  });
}
