import { KodamaError } from "../errors.js";
import type { OutboxStore, StoredItem } from "./types.js";

/** Where an owner's entries are kept. */
interface Target<Item extends StoredItem> {
  readonly store: OutboxStore<Item>;
  readonly owner: string;
}

/**
 * Writes an outbox down, one write after the other, beginning when it is known where. A write that
 * fails is told and does not stop the next: the message is sent all the same, only unkept.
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

  /** Resolves when everything that was to be written is. */
  get settled(): Promise<void> {
    return this.#last;
  }

  /** What that owner has; writes begin after it. Called once. */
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
   * Keeps what something is when its turn comes; nothing when there is none any more. Resolves when
   * that is done, or cannot be.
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

  /** Takes over what another owner has left, after everything that was kept before. */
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
