import { IndexedDbTokenStore, MemoryTokenStore } from "../auth/token-store.js";
import type { TokenStore } from "../auth/types.js";
import type { StoredChange } from "../changes/types.js";
import { IndexedDbOutboxStore, MemoryOutboxStore } from "../outbox/outbox-store.js";
import type { OutboxStore } from "../outbox/types.js";
import { Database } from "./database.js";
import { LeaseLocks, LocalLocks, WebLocks } from "./locks.js";
import type { Locks } from "./types.js";

/** The stores and locks that are available in this environment. */
export interface Storage {
  readonly tokens: TokenStore;
  readonly locks: Locks;
  outbox(userId: string): OutboxStore;
  /** Returns the store for unsent message changes. */
  changes(userId: string): OutboxStore<StoredChange>;
}

/**
 * Selects the best available storage: IndexedDB, or else memory. For locks it selects Web Locks,
 * IndexedDB leases or in-process locks, in that order; the last do not coordinate tabs. Each API is
 * probed, because a browser that blocks cookies exposes the APIs but rejects their use.
 */
export async function detectStorage(): Promise<Storage> {
  const [database, webLocks] = await Promise.all([usableDatabase(), usableWebLocks()]);
  if (!database) {
    return {
      tokens: new MemoryTokenStore(),
      locks: webLocks ?? new LocalLocks(),
      outbox: () => new MemoryOutboxStore(),
      changes: () => new MemoryOutboxStore<StoredChange>(),
    };
  }
  return {
    tokens: new IndexedDbTokenStore(database),
    locks: webLocks ?? new LeaseLocks(database),
    outbox: (userId) => new IndexedDbOutboxStore(database, userId),
    // Use a separate key, because older versions of the page would send these entries as messages.
    changes: (userId) => new IndexedDbOutboxStore<StoredChange>(database, `${userId}/changes`),
  };
}

/** A database that has not opened after this time counts as unavailable. */
const OPEN_TIMEOUT_MS = 10_000;

async function usableDatabase(): Promise<Database | undefined> {
  try {
    const database = globalThis.indexedDB && new Database(globalThis.indexedDB);
    const isAvailable =
      database &&
      (await new Promise((resolve) => {
        const timer = setTimeout(resolve, OPEN_TIMEOUT_MS);
        void database
          .isAvailable()
          .then(resolve)
          .then(() => clearTimeout(timer));
      }));
    return isAvailable ? database : undefined;
  } catch {
    return undefined; // Even reading `indexedDB` can throw.
  }
}

async function usableWebLocks(): Promise<Locks | undefined> {
  try {
    const manager = globalThis.navigator?.locks as LockManager | undefined;
    await manager?.request("kodama:probe", { mode: "shared" }, async () => {});
    return manager && new WebLocks(manager);
  } catch {
    return undefined;
  }
}
