import { KodamaError } from "../errors.js";
import type { OutboxStore, StoredItem } from "./types.js";

/** The store and the owner that entries are written for. */
interface Target<Item extends StoredItem> {
  readonly store: OutboxStore<Item>;
  readonly owner: string;
}

/**
 * Serializes the writes to an outbox store. Writes are queued until `open` is called. A failed
 * write is reported and does not block later ones; the message is then sent without being
 * persisted.
 */
export class OutboxJournal<Item extends StoredItem> {
  readonly #target: Promise<Target<Item>>;
  readonly #onError: (error: Error) => void;
  #resolveTarget!: (target: Target<Item>) => void;
  #last: Promise<void> = Promise.resolve();
  #nextOrder = 1;

  constructor(onError: (error: Error) => void) {
    this.#onError = onError;
    this.#target = new Promise((resolve) => {
      this.#resolveTarget = resolve;
    });
  }

  /** Resolves when all queued writes are complete. */
  get settled(): Promise<void> {
    return this.#last;
  }

  /** Loads the owner's entries and then starts the queued writes. Call it once. */
  async open(store: OutboxStore<Item>, owner: string): Promise<readonly Item[]> {
    let stored: readonly Item[] = [];
    try {
      stored = await store.load(owner);
    } catch (cause) {
      this.#onError(new KodamaError("cannot read outbox", { cause }));
    }
    this.#advanceOrder(stored);
    this.#resolveTarget({ store, owner });
    return stored;
  }

  /**
   * Queues a write. `item` is evaluated when the write runs, and undefined skips it. Resolves when
   * the write has completed or failed.
   */
  put(item: () => Omit<Item, "owner" | "order"> | undefined): Promise<void> {
    return this.#write(async ({ store, owner }) => {
      const current = item();
      if (current) {
        await store.put({ ...current, owner, order: this.#nextOrder++ } as Item);
      }
    });
  }

  remove(clientId: string): void {
    void this.#write(({ store }) => store.remove(clientId));
  }

  /** Takes over another owner's entries, ordering them after the existing ones. */
  async adopt(from: string): Promise<readonly Item[]> {
    let adopted: readonly Item[] = [];
    await this.#write(async ({ store, owner }) => {
      adopted = await store.adopt(from, owner, this.#nextOrder);
      this.#advanceOrder(adopted);
    });
    return adopted;
  }

  #advanceOrder(entries: readonly StoredItem[]): void {
    for (const entry of entries) {
      this.#nextOrder = Math.max(this.#nextOrder, entry.order + 1);
    }
  }

  #write(work: (target: Target<Item>) => Promise<void>): Promise<void> {
    this.#last = this.#last
      .then(() => this.#target)
      .then(work)
      .catch((cause: unknown) => {
        this.#onError(new KodamaError("cannot write outbox", { cause }));
      });
    return this.#last;
  }
}
