import {
  Database,
  LeaseLocks,
  type Locks,
  promisifyRequest,
  randomUuid,
  type SendOptions,
  WebLocks,
} from "@kodama/client";
import type { Upload, UploadBatch } from "./uploadBatch";

/** The total limit per user. Browsers usually grant a site at least this much. */
const MAX_BYTES = 512 * 1024 * 1024;
/** How often to check for files left by closed tabs. */
const ORPHAN_POLL_MS = 30_000;
/** A page that is being reloaded still holds its lock for a moment. */
const RELOAD_GRACE_MS = 3_000;

const FILES = "files";
const STATES = "states";
const MESSAGES = "letters";

/** A file's metadata. Its content is stored separately and written only once. */
interface State extends Pick<Upload, "upload" | "attachment" | "arrivedAtMs" | "isInDraft"> {
  readonly userId: string;
  readonly id: string;
  /** The tab that uploads the file. */
  readonly owner: string;
  readonly order: number;
  readonly place: string;
  readonly roomId: string;
  readonly name: string;
  readonly size: number;
}

/** A message that waits for its files, as versions up to 0.5.0 stored it. */
export interface StoredMessage {
  readonly userId: string;
  readonly place: string;
  readonly owner: string;
  readonly clientId: string;
  readonly content: string;
  readonly options: SendOptions;
  /** The number of attached files. */
  readonly count: number;
}

/** Receives the uploads left by another tab. */
export interface Adopter {
  /** Whether a room or thread can accept an upload. */
  hasRoom(place: string, id: string): boolean;
  take(place: string, batch: UploadBatch, message: StoredMessage | undefined): void;
}

/**
 * Persists pending uploads. Uses a separate IndexedDB database,
 * because older pages in other tabs must still be able to open the client's database at its current
 * version. Each tab owns its entries and adopts those of closed tabs. Callers must serialize their
 * calls.
 */
export class UploadStorage {
  readonly #userId: string;
  readonly #database: Database;
  readonly #locks: Locks;
  readonly #owner = randomUuid();
  #release: (() => void) | undefined;
  #pollTimer: ReturnType<typeof setInterval> | undefined;
  #isClosed = false;

  constructor(userId: string, database: Database, locks: Locks) {
    this.#userId = userId;
    this.#database = database;
    this.#locks = locks;
  }

  /** Returns false if there is no space for the content. The file's name is stored nevertheless. */
  async add(where: Pick<State, "id" | "place" | "roomId">, file: File): Promise<boolean> {
    try {
      await this.#own();
      const { name, size } = file;
      const state = { ...where, userId: this.#userId, owner: this.#owner, order: Date.now(), name };
      await this.#write([STATES], (states) => states?.put({ ...state, size: 0 } satisfies State));
      const bytes = (await this.#states()).reduce((sum, other) => sum + other.size, size);
      const { quota = MAX_BYTES, usage = 0 } = (await navigator.storage?.estimate?.()) ?? {};
      if (bytes > MAX_BYTES || size > (quota - usage) * 0.9) {
        return false;
      }
      await this.#write([FILES, STATES], (files, states) => {
        files?.put(file, [this.#userId, where.id]);
        states?.put({ ...state, size } satisfies State);
      });
      return true;
    } catch {
      return false; // The disk is full, or the browser has revoked storage access.
    }
  }

  async update(id: string, change: Partial<State>): Promise<void> {
    const state = await this.#read<State | undefined>(STATES, (states) =>
      states.get([this.#userId, id]),
    );
    if (state) {
      await this.#write([STATES], (states) => states?.put({ ...state, ...change }));
    }
  }

  async remove(ids: readonly string[]): Promise<void> {
    await this.#write([FILES, STATES], (...stores) => {
      for (const id of ids) {
        for (const store of stores) {
          store.delete([this.#userId, id]);
        }
      }
    });
  }

  /**
   * Adopts the entries of closed tabs, now and periodically. Entries whose room or thread cannot
   * accept them stay stored. Returns the IDs of the uploads of all tabs.
   */
  async adopt(adopter: Adopter): Promise<readonly string[]> {
    const scan = (timeoutMs: number) => this.#adopt(adopter, timeoutMs).catch(() => undefined);
    this.#pollTimer ??= setInterval(() => void scan(0), ORPHAN_POLL_MS);
    await scan(RELOAD_GRACE_MS);
    return (await this.#states()).map(({ id }) => id);
  }

  /** Returns the uploads of all tabs. */
  list(): Promise<readonly Pick<Upload, "id" | "attachment">[]> {
    return this.#states();
  }

  async clear(): Promise<void> {
    this.close();
    await this.#write([FILES, STATES, MESSAGES], (...stores) => {
      for (const store of stores) {
        store.delete(IDBKeyRange.bound([this.#userId], [this.#userId, []]));
      }
    });
  }

  close(): void {
    this.#isClosed = true;
    clearInterval(this.#pollTimer);
    this.#release?.();
  }

  async #adopt(adopter: Adopter, timeoutMs: number): Promise<void> {
    const owners = new Set((await this.#states()).map(({ owner }) => owner));
    owners.delete(this.#owner);
    await Promise.all(
      [...owners].map(async (owner) => {
        const release = await this.#locks.take(this.#lock(owner), timeoutMs);
        try {
          if (release && !this.#isClosed) {
            await this.#adoptFrom(owner, adopter);
          }
        } finally {
          release?.();
        }
      }),
    );
  }

  async #adoptFrom(owner: string, adopter: Adopter): Promise<void> {
    await this.#own();
    const all = await this.#read<StoredMessage[]>(MESSAGES, (stored) => stored.getAll(this.#all()));
    const states = (await this.#states())
      .filter((state) => state.owner === owner && adopter.hasRoom(state.place, state.id))
      .sort((a, b) => a.order - b.order);
    const messages = all.filter(
      (message) => message.owner === owner && states.some(({ place }) => place === message.place),
    );
    const batches = new Map<string, UploadBatch>();
    for (const { id, place, roomId, name, upload, attachment, arrivedAtMs, isInDraft } of states) {
      const bytes = await this.#read<Blob | undefined>(FILES, (files) =>
        files.get([this.#userId, id]),
      );
      const file = new File(bytes ? [bytes] : [], name, { type: bytes?.type ?? "" });
      const known = {
        ...(upload && { upload }),
        ...(attachment ? { attachment, arrivedAtMs, isInDraft } : !bytes && { failure: "lost" }),
      };
      const item = { id, file, sentBytes: attachment ? file.size : 0, ...known } as Upload;
      const { uploads = [] } = batches.get(place) ?? {};
      batches.set(place, { roomId, uploads: [...uploads, item] });
    }
    await this.#write([STATES, MESSAGES], (stored, posted) => {
      for (const state of states) {
        stored?.put({ ...state, owner: this.#owner });
      }
      for (const message of messages) {
        posted?.delete([this.#userId, owner, message.place]);
      }
    });
    for (const [place, batch] of batches) {
      const message = messages.find((candidate) => candidate.place === place);
      adopter.take(place, batch, message);
    }
  }

  /** Takes the lock that shows other tabs that this one is alive. */
  async #own(): Promise<void> {
    this.#release ??= await this.#locks.take(this.#lock(this.#owner), 0);
  }

  #lock(owner: string): string {
    return `kodama:files:${this.#userId}:${owner}`;
  }

  #states(): Promise<State[]> {
    return this.#read(STATES, (states) => states.getAll(this.#all()));
  }

  /** The key range of this user. */
  #all(): IDBKeyRange {
    return IDBKeyRange.bound([this.#userId], [this.#userId, []]);
  }

  async #read<T>(name: string, ask: (store: IDBObjectStore) => IDBRequest<T>): Promise<T> {
    const transaction = await this.#database.begin([name], "readonly");
    return promisifyRequest(ask(transaction.objectStore(name)));
  }

  async #write(names: string[], work: (...stores: IDBObjectStore[]) => unknown): Promise<void> {
    const transaction = await this.#database.begin(names, "readwrite");
    await new Promise<void>((resolve, reject) => {
      transaction.oncomplete = () => resolve();
      transaction.onabort = () => reject(transaction.error);
      work(...names.map((name) => transaction.objectStore(name)));
    });
  }
}

function create(database: IDBDatabase): void {
  database.createObjectStore(FILES);
  database.createObjectStore(STATES, { keyPath: ["userId", "id"] });
  database.createObjectStore(MESSAGES, { keyPath: ["userId", "owner", "place"] });
}

/** Returns undefined if IndexedDB is unavailable. */
export async function openUploadStorage(userId: string): Promise<UploadStorage | undefined> {
  if (globalThis.indexedDB === undefined) {
    return undefined;
  }
  const database = new Database(indexedDB, "kodama-files", create);
  if (!(await database.isAvailable())) {
    return undefined;
  }
  const manager = navigator.locks as LockManager | undefined;
  const locks = manager ? new WebLocks(manager) : new LeaseLocks(new Database(indexedDB));
  return new UploadStorage(userId, database, locks);
}
