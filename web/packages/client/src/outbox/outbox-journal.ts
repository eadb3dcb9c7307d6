import { KodamaError } from "../errors.js";
import type { OutboxStore, StoredItem } from "./types.js";

/** Where an owner's entries are kept. */
interface Home<Item extends StoredItem> {
  readonly store: OutboxStore<Item>;
  readonly owner: string;
}

/**
 * Writes an outbox down, one write after the other, beginning when it is known where. A write that
 * fails is told and does not stop the next: the message is sent all the same, only unkept.
 */
export class OutboxJournal<Item extends StoredItem> {
  readonly #home: Promise<Home<Item>>;
  readonly #onError: (error: Error) => void;
  #openHome!: (home: Home<Item>) => void;
  #last: Promise<void> = Promise.resolve();
  #nextOrder = 1;

  constructor(onError: (error: Error) => void) {
    this.#onError = onError;
    this.#home = new Promise((resolve) => {
      this.#openHome = resolve;
    });
  }

  /** Resolves when everything that was to be written is. */
  get settled(): Promise<void> {
    return this.#last;
  }

  /** What that owner has; writes begin after it. Called once. */
  async open(store: OutboxStore<Item>, owner: string): Promise<readonly Item[]> {
    let kept: readonly Item[] = [];
    try {
      kept = await store.load(owner);
    } catch (cause) {
      this.#onError(new KodamaError("the outbox could not be read", { cause }));
    }
    this.#follow(kept);
    this.#openHome({ store, owner });
    return kept;
  }

  /**
   * Keeps what something is when its turn comes; nothing when there is none any more. Resolves when
   * that is done, or cannot be.
   */
  keep(item: () => Omit<Item, "owner" | "order"> | undefined): Promise<void> {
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
      this.#follow(adopted);
    });
    return adopted;
  }

  #follow(entries: readonly StoredItem[]): void {
    for (const entry of entries) {
      this.#nextOrder = Math.max(this.#nextOrder, entry.order + 1);
    }
  }

  #write(work: (home: Home<Item>) => Promise<void>): Promise<void> {
    this.#last = this.#last
      .then(() => this.#home)
      .then(work)
      .catch((cause: unknown) => {
        this.#onError(new KodamaError("the outbox could not be kept", { cause }));
      });
    return this.#last;
  }
}
