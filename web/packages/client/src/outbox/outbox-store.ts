import { type Database, OUTBOX_BY_OWNER, promisifyRequest } from "../storage/database.js";
import type { OutboxStore, StoredEntry, StoredItem } from "./types.js";

/** An in-memory outbox store. Its entries are lost when the process exits. */
export class MemoryOutboxStore<Item extends StoredItem = StoredEntry> implements OutboxStore<Item> {
  readonly #entries = new Map<string, Item>();

  async load(owner: string): Promise<readonly Item[]> {
    return [...this.#entries.values()]
      .filter((entry) => entry.owner === owner)
      .sort((a, b) => a.order - b.order);
  }

  async put(entry: Item): Promise<void> {
    this.#entries.set(entry.clientId, entry);
  }

  async remove(clientId: string): Promise<void> {
    this.#entries.delete(clientId);
  }

  async owners(): Promise<readonly string[]> {
    return [...new Set([...this.#entries.values()].map((entry) => entry.owner))];
  }

  async adopt(from: string, to: string, firstOrder: number): Promise<readonly Item[]> {
    const adopted = (await this.load(from)).map((entry, index) => ({
      ...entry,
      owner: to,
      order: firstOrder + index,
    }));
    for (const entry of adopted) {
      this.#entries.set(entry.clientId, entry);
    }
    return adopted;
  }

  async clear(): Promise<void> {
    this.#entries.clear();
  }
}

/** One user's outbox in IndexedDB. All tabs share it, and each entry belongs to one owner. */
export class IndexedDbOutboxStore<Item extends StoredItem = StoredEntry>
  implements OutboxStore<Item>
{
  constructor(
    private readonly database: Database,
    private readonly userId: string,
  ) {}

  load(owner: string): Promise<readonly Item[]> {
    return this.database.run("outbox", "readonly", (store) => this.#loadOwner(store, owner));
  }

  async put(entry: Item): Promise<void> {
    await this.database.run("outbox", "readwrite", (store) =>
      promisifyRequest(store.put(this.#toRow(entry))),
    );
  }

  async remove(clientId: string): Promise<void> {
    await this.database.run("outbox", "readwrite", (store) =>
      promisifyRequest(store.delete([this.userId, clientId])),
    );
  }

  owners(): Promise<readonly string[]> {
    return this.database.run("outbox", "readonly", async (store) => {
      const rows = await promisifyRequest<Item[]>(
        store.index(OUTBOX_BY_OWNER).getAll(this.#range([this.userId])),
      );
      return [...new Set(rows.map((row) => row.owner))];
    });
  }

  adopt(from: string, to: string, firstOrder: number): Promise<readonly Item[]> {
    return this.database.run("outbox", "readwrite", async (store) => {
      const rows = await this.#loadOwner(store, from);
      const adopted = rows.map((row, index) => ({ ...row, owner: to, order: firstOrder + index }));
      await Promise.all(adopted.map((row) => promisifyRequest(store.put(this.#toRow(row)))));
      return adopted;
    });
  }

  async clear(): Promise<void> {
    await this.database.run("outbox", "readwrite", async (store) => {
      const keys = await promisifyRequest(
        store.index(OUTBOX_BY_OWNER).getAllKeys(this.#range([this.userId])),
      );
      await Promise.all(keys.map((key) => promisifyRequest(store.delete(key))));
    });
  }

  #loadOwner(store: IDBObjectStore, owner: string): Promise<Item[]> {
    return promisifyRequest(store.index(OUTBOX_BY_OWNER).getAll(this.#range([this.userId, owner])));
  }

  #toRow(entry: Item): object {
    return { ...entry, userId: this.userId };
  }

  /** Returns the range of all keys with a prefix. An array sorts after every number and string. */
  #range(prefix: string[]): IDBKeyRange {
    return IDBKeyRange.bound(prefix, [...prefix, []]);
  }
}
