import { Database, done, LeaseLocks, type Locks, randomUuid, WebLocks } from "@kodama/client";
import type { Letter, Parcel, Upload } from "./uploadBatch";

/** All of a person's together; browsers have at least that much for a page, as a rule. */
const MOST_BYTES = 512 * 1024 * 1024;
/** Files of a page that is gone are looked for that often. */
const LOOK_EVERY_MS = 30_000;
/** A page that is being reloaded still holds its lock for a moment. */
const LEAVING_MS = 3_000;

const FILES = "files";
const STATES = "states";
const LETTERS = "letters";

/** What is known of a file beside its bytes; these are written once. */
interface State extends Pick<Upload, "upload" | "attachment" | "arrivedAtMs"> {
  readonly userId: string;
  readonly id: string;
  /** The page that sends it. */
  readonly owner: string;
  readonly order: number;
  readonly place: string;
  readonly roomId: string;
  readonly name: string;
  readonly size: number;
}

interface KeptLetter extends Letter {
  readonly userId: string;
  readonly place: string;
  readonly owner: string;
}

/** Who takes over what another page has left. */
export interface Heir {
  /**
   * Whether something fits in at a place.
   *
   * @param content of the message that waits there, if one does
   */
  hasRoom(place: string, content: string | undefined): boolean;
  take(place: string, parcel: Parcel): void;
}

/**
 * Files on their way and the messages that wait for them, in a database of their own: the client's has
 * another version, which older pages in other tabs must be able to open. Each page has what is its own, and
 * takes over what others have left when they are gone. Calls are made one after the other.
 */
export class KeptFiles {
  readonly #userId: string;
  readonly #database: Database;
  readonly #locks: Locks;
  readonly #owner = randomUuid();
  #release: (() => void) | undefined;
  #looking: ReturnType<typeof setInterval> | undefined;
  #isClosed = false;

  constructor(userId: string, database: Database, locks: Locks) {
    this.#userId = userId;
    this.#database = database;
    this.#locks = locks;
  }

  /** False when there is no room for it. */
  async add(where: Pick<State, "id" | "place" | "roomId">, file: File): Promise<boolean> {
    try {
      const kept = await this.#states();
      const bytes = kept.reduce((sum, { size }) => sum + size, file.size);
      const { quota = MOST_BYTES, usage = 0 } = (await navigator.storage?.estimate?.()) ?? {};
      if (bytes > MOST_BYTES || file.size > (quota - usage) * 0.9) {
        return false;
      }
      await this.#own();
      const { name, size } = file;
      const order = Date.now();
      const state = { ...where, userId: this.#userId, owner: this.#owner, order, name, size };
      await this.#write([FILES, STATES], (files, states) => {
        files?.put(file, [this.#userId, where.id]);
        states?.put(state satisfies State);
      });
      return true;
    } catch {
      return false; // The disk is full, or the browser allows none of it any more.
    }
  }

  async note(id: string, change: Partial<State>): Promise<void> {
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

  async keepLetter(place: string, letter: Letter | undefined): Promise<void> {
    const key = [this.#userId, this.#owner, place];
    await this.#write([LETTERS], (letters) =>
      letter
        ? letters?.put({ ...letter, userId: this.#userId, owner: this.#owner, place })
        : letters?.delete(key),
    );
  }

  /**
   * Hands on what pages that are gone have left, now and from time to time. What has no room at its place
   * waits there. Says whether there is anything of this person at all.
   */
  async adopt(heir: Heir): Promise<boolean> {
    const look = (patienceMs: number) => this.#adopt(heir, patienceMs).catch(() => undefined);
    this.#looking ??= setInterval(() => void look(0), LOOK_EVERY_MS);
    await look(LEAVING_MS);
    return (await this.#states()).length > 0;
  }

  async clear(): Promise<void> {
    this.close();
    await this.#write([FILES, STATES, LETTERS], (...stores) => {
      for (const store of stores) {
        store.delete(IDBKeyRange.bound([this.#userId], [this.#userId, []]));
      }
    });
  }

  close(): void {
    this.#isClosed = true;
    clearInterval(this.#looking);
    this.#release?.();
  }

  async #adopt(heir: Heir, patienceMs: number): Promise<void> {
    const owners = new Set((await this.#states()).map(({ owner }) => owner));
    owners.delete(this.#owner);
    await Promise.all(
      [...owners].map(async (owner) => {
        const release = await this.#locks.take(this.#lock(owner), patienceMs);
        try {
          if (release && !this.#isClosed) {
            await this.#adoptFrom(owner, heir);
          }
        } finally {
          release?.();
        }
      }),
    );
  }

  async #adoptFrom(owner: string, heir: Heir): Promise<void> {
    await this.#own();
    const all = await this.#read<KeptLetter[]>(LETTERS, (kept) => kept.getAll(this.#all()));
    const left = all.filter((letter) => letter.owner === owner);
    const hasRoom = ({ place }: { readonly place: string }) =>
      heir.hasRoom(place, left.find((letter) => letter.place === place)?.content);
    const states = (await this.#states())
      .filter((state) => state.owner === owner && hasRoom(state))
      .sort((a, b) => a.order - b.order);
    const letters = left.filter(hasRoom);
    const parcels = new Map<string, Parcel>();
    for (const { id, place, roomId, name, upload, attachment, arrivedAtMs } of states) {
      const bytes = await this.#read<Blob | undefined>(FILES, (files) =>
        files.get([this.#userId, id]),
      );
      if (bytes) {
        const file = new File([bytes], name, { type: bytes.type });
        const known = { ...(upload && { upload }), ...(attachment && { attachment, arrivedAtMs }) };
        const one = { id, file, sentBytes: attachment ? file.size : 0, ...known } as Upload;
        const { uploads = [] } = parcels.get(place) ?? {};
        parcels.set(place, { roomId, uploads: [...uploads, one] });
      }
    }
    await this.#write([STATES, LETTERS], (kept, posted) => {
      for (const state of states) {
        kept?.put({ ...state, owner: this.#owner });
      }
      for (const letter of letters) {
        posted?.delete([this.#userId, owner, letter.place]);
        posted?.put({ ...letter, owner: this.#owner });
      }
    });
    for (const [place, parcel] of parcels) {
      const letter = letters.find((one) => one.place === place);
      heir.take(place, { ...parcel, letter });
    }
  }

  /** Says to other pages that this one is there. */
  async #own(): Promise<void> {
    this.#release ??= await this.#locks.take(this.#lock(this.#owner), 0);
  }

  #lock(owner: string): string {
    return `kodama:files:${this.#userId}:${owner}`;
  }

  #states(): Promise<State[]> {
    return this.#read(STATES, (states) => states.getAll(this.#all()));
  }

  /** Every key that begins with this person. */
  #all(): IDBKeyRange {
    return IDBKeyRange.bound([this.#userId], [this.#userId, []]);
  }

  async #read<T>(name: string, ask: (store: IDBObjectStore) => IDBRequest<T>): Promise<T> {
    const transaction = await this.#database.begin([name], "readonly");
    return done(ask(transaction.objectStore(name)));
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
  database.createObjectStore(LETTERS, { keyPath: ["userId", "owner", "place"] });
}

/** Undefined where a browser keeps nothing for pages, or not for this one. */
export async function openKeptFiles(userId: string): Promise<KeptFiles | undefined> {
  if (globalThis.indexedDB === undefined) {
    return undefined;
  }
  const database = new Database(indexedDB, "kodama-files", create);
  if (!(await database.isAvailable())) {
    return undefined;
  }
  const manager = navigator.locks as LockManager | undefined;
  const locks = manager ? new WebLocks(manager) : new LeaseLocks(new Database(indexedDB));
  return new KeptFiles(userId, database, locks);
}
