import { LocalLocks, MemoryTokenStore, Session, type StoredSession } from "@kodama/client";
import { PASSWORD } from "./accounts.js";

export interface Credentials {
  readonly username: string;
  /** Default: that of all accounts that tests make. */
  readonly password?: string;
}

/** What a page keeps of somebody who has signed in: each time a sign-in of its own. */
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

/** Keeps it as release 1 of the page did. Runs in the page, and refers to nothing outside itself. */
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
