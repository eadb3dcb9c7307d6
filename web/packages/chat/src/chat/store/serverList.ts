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
  /** For each request in flight: the updates since it began, which its response may lack. */
  readonly #missed = new Set<Update<T>[]>();
  /** The numbers of full loads that have started and ended. */
  #started = 0;
  #ended = 0;
  #reloads = 0;
  #latestLoad: Promise<unknown> | undefined;

  constructor(key: string, refresher: Refresher, read: Read<T>) {
    this.#key = key;
    this.#refresher = refresher;
    this.#read = read;
  }

  get items(): readonly T[] {
    return this.store.getState().list?.items ?? EMPTY;
  }

  get isLoading(): boolean {
    return this.#missed.size > 0;
  }

  /** The number of full loads that have replaced the items. */
  get reloads(): number {
    return this.#reloads;
  }

  loadSoon(): void {
    this.#refresher.enqueue(this.#key, this.#fetch);
  }

  /** Fetches the loaded pages again, and with `more` the next one too. */
  load(more = false): Promise<unknown> {
    this.#pages += Number(more);
    return this.#refresher.runNow(this.#key, this.#fetch);
  }

  /** Waits for a load in flight, whose response another would discard, and loads if the list is still missing. */
  async loadIfMissing(): Promise<void> {
    for (let awaited: unknown; awaited !== this.#latestLoad;) {
      awaited = this.#latestLoad;
      await this.#latestLoad?.catch(() => undefined);
    }
    if (!this.store.getState().list) {
      await this.load();
    }
  }

  /** Appends the next page without fetching the loaded ones again. */
  async loadNext(): Promise<void> {
    const { cursor } = this.store.getState().list ?? {};
    const missed: Update<T>[] = [];
    this.#missed.add(missed);
    try {
      const page = await this.#read(cursor);
      if (cursor !== undefined && cursor === this.store.getState().list?.cursor) {
        this.#pages++;
        this.#set({ items: [...this.items, ...page.items], cursor: page.nextCursor }, missed);
      }
    } finally {
      this.#missed.delete(missed);
    }
  }

  /** Applies a known change. It must be idempotent: it is also applied to a response in flight. */
  change(update: Update<T>): void {
    for (const missed of this.#missed) {
      missed.push(update);
    }
    const before = this.items;
    const items = update(before);
    if (items.length !== before.length || items.some((item, at) => item !== before[at])) {
      this.store.setState(({ list }) => ({ list: { ...list, items } }));
    }
  }

  /**
   * Updates the list from a request for some of its items. If `merge` returns undefined, or a full load
   * overlaps the request, the whole list is reloaded instead.
   */
  async patch<R>(
    request: () => Promise<R>,
    merge: (list: ListState<T>, response: R) => readonly T[] | undefined,
  ): Promise<R> {
    const missed: Update<T>[] = [];
    const ended = this.#ended;
    this.#missed.add(missed);
    try {
      const response = await request();
      const { list } = this.store.getState();
      const items = list && this.#started === ended && merge(list, response);
      if (items) {
        this.#set({ ...list, items }, missed);
      } else {
        this.loadSoon();
      }
      return response;
    } finally {
      this.#missed.delete(missed);
    }
  }

  #set(list: ListState<T>, missed: readonly Update<T>[]): void {
    const items = missed.reduce((items, update) => update(items), list.items);
    this.store.setState({ list: { ...list, items } });
  }

  readonly #fetch = (isLatest: () => boolean): Promise<unknown> => {
    this.#latestLoad = this.#fetchPages(isLatest);
    return this.#latestLoad;
  };

  async #fetchPages(isLatest: () => boolean): Promise<void> {
    const missed: Update<T>[] = [];
    this.#missed.add(missed);
    this.#started++;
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
        this.#reloads++;
        this.#set({ items, cursor }, missed);
      }
    } finally {
      this.#missed.delete(missed);
      this.#ended++;
    }
  }
}

/** Selects a value from the loaded items and re-renders when it changes. */
export function useServerList<T, R>(list: ServerList<T>, part: (items: readonly T[]) => R): R {
  return useStore(list.store, (state) => part(state.list?.items ?? EMPTY));
}

const EMPTY: readonly never[] = [];
