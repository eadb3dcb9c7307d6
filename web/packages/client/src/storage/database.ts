/** The object stores of the database. */
type StoreName =
  /** The session, keyed by its name. */
  | "session"
  /** Unsent messages, keyed by user and client id, with an index by user, owner and order. */
  | "outbox"
  /** The leases of `LeaseLocks`, keyed by lock name. */
  | "leases";

export const OUTBOX_BY_OWNER = "by_owner";

const VERSION = 1;

// Copies of DOM types, so that the package's declarations compile without the DOM library.
type Mode = "readonly" | "readwrite";
type Durability = "default" | "relaxed" | "strict";

/**
 * An IndexedDB database. It opens on first use, and reopens if the browser has closed it, which
 * some browsers do in the background.
 */
export class Database {
  #opened: Promise<IDBDatabase> | undefined;

  /** @param create creates the object stores of a new database */
  constructor(
    private readonly factory: IDBFactory,
    private readonly name = "kodama",
    private readonly create: (database: IDBDatabase) => void = createSchema,
  ) {}

  /** Returns whether the database can be opened. Private windows may not allow it. */
  async isAvailable(): Promise<boolean> {
    try {
      await this.#open();
      return true;
    } catch {
      return false;
    }
  }

  /** Runs a transaction on one object store, and resolves when the transaction has completed. */
  async run<T>(
    store: StoreName,
    mode: Mode,
    work: (store: IDBObjectStore) => Promise<T>,
    durability: Durability = "default",
  ): Promise<T> {
    const transaction = await this.begin([store], mode, { durability });
    const complete = new Promise<void>((resolve, reject) => {
      transaction.oncomplete = () => resolve();
      transaction.onabort = () => reject(transaction.error ?? new Error("transaction aborted"));
    });
    // Only the first failure is thrown. Prevent an unhandled rejection from the second.
    complete.catch(() => {});
    try {
      const result = await work(transaction.objectStore(store));
      await complete;
      return result;
    } catch (error) {
      try {
        transaction.abort();
      } catch {
        // The transaction has already finished.
      }
      throw error;
    }
  }

  /** Starts a transaction on several object stores. The caller must use it immediately. */
  async begin(
    stores: string[],
    mode: Mode,
    options?: { readonly durability?: Durability },
  ): Promise<IDBTransaction> {
    try {
      return (await this.#open()).transaction(stores, mode, options);
    } catch {
      this.#opened = undefined;
      return (await this.#open()).transaction(stores, mode, options);
    }
  }

  #open(): Promise<IDBDatabase> {
    this.#opened ??= new Promise<IDBDatabase>((resolve, reject) => {
      const opening = this.factory.open(this.name, VERSION);
      opening.onupgradeneeded = () => this.create(opening.result);
      opening.onerror = () => reject(opening.error);
      opening.onsuccess = () => {
        const database = opening.result;
        database.onclose = () => {
          this.#opened = undefined;
        };
        // Do not block a newer version of the page from upgrading the database.
        database.onversionchange = () => {
          database.close();
          this.#opened = undefined;
        };
        resolve(database);
      };
    }).catch((error: unknown) => {
      this.#opened = undefined;
      throw error;
    });
    return this.#opened;
  }
}

function createSchema(database: IDBDatabase): void {
  database.createObjectStore("session");
  database.createObjectStore("leases");
  database
    .createObjectStore("outbox", { keyPath: ["userId", "clientId"] })
    .createIndex(OUTBOX_BY_OWNER, ["userId", "owner", "order"]);
}

/** Returns a promise for the result of an IndexedDB request. */
export function promisifyRequest<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}
