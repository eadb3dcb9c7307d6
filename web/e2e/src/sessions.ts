import { LocalLocks, MemoryTokenStore, Session, type StoredSession } from "@kodama/client";
import { PASSWORD } from "./accounts.js";

export interface Credentials {
  readonly username: string;
  /** Defaults to the password of all test accounts. */
  readonly password?: string;
}

/** Signs in and returns the session as the app stores it. Each call creates a new session. */
export async function createSession(
  baseUrl: string,
  { username, password = PASSWORD }: Credentials,
): Promise<StoredSession> {
  const store = new MemoryTokenStore();
  const session = new Session({ baseUrl, store, locks: new LocalLocks() });
  await session.login({ username, password });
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
