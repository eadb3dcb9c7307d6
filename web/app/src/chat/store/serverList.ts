import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";
import type { Refresher } from "./refresher";

/** The loaded part of a paginated list. */
export interface ListState<T> {
  readonly items: readonly T[];
  /** The cursor of the next page. Absent if the list is complete. */
  readonly cursor?: string | undefined;
}

type Read<T> = (
  cursor: string | undefined,
) => Promise<{ readonly items: readonly T[]; readonly nextCursor?: string | undefined }>;

type Update<T> = (items: readonly T[]) => readonly T[];

/**
 * A paginated per-user list that the server stores for all devices. The state is null until it is
 * first loaded.
 */
export class ServerList<T> {
  readonly store = createStore<{ readonly list: ListState<T> | null }>(() => ({ list: null }));
  readonly #read: Read<T>;
  readonly #key: string;
  readonly #refresher: Refresher;
  #pages = 1;
  /** The updates since the latest request began, which its response may lack. */
  #missed: Update<T>[] | undefined;

  constructor(key: string, refresher: Refresher, read: Read<T>) {
    this.#key = key;
    this.#refresher = refresher;
    this.#read = read;
  }

  get items(): readonly T[] {
    return this.store.getState().list?.items ?? EMPTY;
  }

  loadSoon(): void {
    this.#refresher.enqueue(this.#key, this.#fetch);
  }

  /** Fetches the loaded pages again, and with `more` the next one too. */
  load(more = false): Promise<unknown> {
    this.#pages += Number(more);
    return this.#refresher.runNow(this.#key, this.#fetch);
  }

  /** Applies a known change. It must be idempotent: it is also applied to a response in flight. */
  change(update: Update<T>): void {
    this.#missed?.push(update);
    const before = this.items;
    const items = update(before);
    if (items.length !== before.length || items.some((item, at) => item !== before[at])) {
      this.store.setState(({ list }) => ({ list: { ...list, items } }));
    }
  }

  readonly #fetch = async (isLatest: () => boolean): Promise<void> => {
    const missed: Update<T>[] = [];
    this.#missed = missed;
    try {
      let items: readonly T[] = [];
      let cursor: string | undefined;
      let pages = 0;
      do {
        const page = await this.#read(cursor);
        items = [...items, ...page.items];
        cursor = page.nextCursor;
      } while (cursor !== undefined && ++pages < this.#pages);
      if (isLatest()) {
        items = missed.reduce((list, update) => update(list), items);
        this.store.setState({ list: { items, cursor } });
      }
    } finally {
      if (isLatest()) {
        this.#missed = undefined;
      }
    }
  };
}

/** Selects a value from the loaded items and re-renders when it changes. */
export function useServerList<T, R>(list: ServerList<T>, part: (items: readonly T[]) => R): R {
  return useStore(list.store, (state) => part(state.list?.items ?? EMPTY));
}

const EMPTY: readonly never[] = [];
