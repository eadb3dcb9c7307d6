import { promisifyRequest, type TimelineSnapshot } from "@kodama/client";
import { currentLease, OFFLINE_DATABASE, purgeOfflineCopy } from "../../browser/offlineLease";
import { applyBatch, type Batch, type Catalog } from "./rules";

/** Raise it when stored records no longer fit their types. A copy in another format is discarded. */
const FORMAT = 1;
/** Holds the catalog, and each timeline under its room ID. */
const STORE = "records";
const CATALOG_KEY = "catalog";
const TIMEOUT_MS = 10_000;

export interface OfflineCopy extends Catalog {
  /** Least recently opened first. */
  readonly timelines: readonly TimelineSnapshot[];
}

/** Deletes the expired messages, and returns the rest. */
export function readCopy(lease: string): Promise<OfflineCopy | undefined> {
  return transact(lease, async (store) => {
    const catalog = await update(store, lease);
    const roomIds = [...(catalog?.summaries.keys() ?? [])];
    const timelines = await Promise.all(roomIds.map((roomId) => readTimeline(store, roomId)));
    return catalog && { ...catalog, timelines };
  });
}

/** Writes a batch in one transaction. Without a batch, only deletes the expired messages. */
export function writeCopy(lease: string, batch?: Batch): Promise<Catalog | undefined> {
  return transact(lease, (store) => update(store, lease, batch));
}

async function update(store: IDBObjectStore, lease: string, batch?: Batch) {
  const record = await promisifyRequest(store.get(CATALOG_KEY));
  const stored: Catalog | undefined =
    record?.format === FORMAT && record.lease === lease ? record.catalog : undefined;
  if (!stored) {
    store.clear();
  }
  const next = batch ?? stored;
  if (!next) {
    return undefined;
  }
  const { catalog, timelines } = await applyBatch(stored, next, (id) => readTimeline(store, id));
  for (const roomId of stored?.summaries.keys() ?? []) {
    if (!catalog.summaries.has(roomId)) {
      store.delete(roomId);
    }
  }
  for (const timeline of timelines) {
    store.put(timeline, timeline.roomId);
  }
  store.put({ format: FORMAT, lease, catalog }, CATALOG_KEY);
  return catalog;
}

async function readTimeline(store: IDBObjectStore, roomId: string): Promise<TimelineSnapshot> {
  const timeline: TimelineSnapshot = await promisifyRequest(store.get(roomId));
  if (timeline.messages.some((message) => message.roomId !== roomId)) {
    throw new Error("The stored timeline is corrupt.");
  }
  return timeline;
}

/**
 * Resolves to undefined if the lease has ended, or if storage fails or hangs. A failure purges the
 * copy, because it could otherwise keep a deleted message.
 */
function transact<T>(
  lease: string,
  work: (store: IDBObjectStore) => Promise<T>,
): Promise<T | undefined> {
  const isLeased = () => lease === currentLease();
  const run = async () => {
    const opening = indexedDB.open(OFFLINE_DATABASE);
    opening.onupgradeneeded = () => opening.result.createObjectStore(STORE);
    const database = await promisifyRequest(opening);
    try {
      const transaction = database.transaction(STORE, "readwrite");
      const [result] = await Promise.all([
        isLeased() ? work(transaction.objectStore(STORE)) : undefined,
        new Promise((resolve, reject) => {
          transaction.oncomplete = resolve;
          transaction.onabort = reject;
        }),
      ]);
      return result;
    } finally {
      database.close(); // An open connection of a frozen tab would block a purge.
    }
  };
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, TIMEOUT_MS);
    void run()
      .catch(() => void (isLeased() && purgeOfflineCopy()))
      .then((result) => {
        clearTimeout(timer);
        resolve(isLeased() ? result : undefined);
      });
  });
}
