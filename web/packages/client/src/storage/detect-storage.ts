import { IndexedDbTokenStore, MemoryTokenStore } from "../auth/token-store.js";
import type { TokenStore } from "../auth/types.js";
import type { StoredChange } from "../changes/types.js";
import { IndexedDbOutboxStore, MemoryOutboxStore } from "../outbox/outbox-store.js";
import type { OutboxStore } from "../outbox/types.js";
import { Database } from "./database.js";
import { LeaseLocks, LocalLocks, WebLocks } from "./locks.js";
import type { Locks } from "./types.js";

/** What this place has to keep things in. */
export interface Storage {
  readonly tokens: TokenStore;
  readonly locks: Locks;
  outbox(userId: string): OutboxStore;
  /** Changes of messages. */
  changes(userId: string): OutboxStore<StoredChange>;
}

/**
 * The best there is: IndexedDB, or memory where it is absent or not allowed; Web Locks, or leases in
 * IndexedDB, or (then every tab is alone) locks in this process. Each is tried, not only looked for:
 * a browser that is set to block cookies has them all and refuses their use.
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
    // Beside the messages, and apart from them: pages of earlier versions would send these as such.
    changes: (userId) => new IndexedDbOutboxStore<StoredChange>(database, `${userId}/changes`),
  };
}

async function usableDatabase(): Promise<Database | undefined> {
  try {
    const database = globalThis.indexedDB && new Database(globalThis.indexedDB);
    return (await database?.isAvailable()) ? database : undefined;
  } catch {
    return undefined; // To ask for it is refused already.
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
