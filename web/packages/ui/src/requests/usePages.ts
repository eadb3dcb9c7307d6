import { useRef, useState } from "react";
import { type LoadState, useLoad } from "./useLoad";

export interface ResultPage<T> {
  readonly items: readonly T[];
  readonly nextCursor?: string | undefined;
}

/** The loaded pages of a list. */
export interface Pages<T> extends LoadState {
  readonly items: readonly T[];
  /** Loads the next page. Undefined if there is none, or a request is in flight or has failed. */
  readonly loadMore: (() => void) | undefined;
  /** Updates the loaded items locally. */
  readonly change: (update: (items: readonly T[]) => readonly T[]) => void;
}

const NONE: readonly never[] = [];

/** Loads a paginated list. Restarts from the first page when `load` changes. */
export function usePages<T>(
  load: (cursor: string | undefined, signal: AbortSignal) => Promise<ResultPage<T>>,
): Pages<T> {
  const [next, setNext] = useState<{ readonly load: unknown; readonly cursor: string }>();
  if (next && next.load !== load) {
    setNext(undefined);
  }
  const shown = useRef<readonly T[]>(NONE);
  const { value, loading, failure, reload, update } = useLoad(
    async (signal) => {
      const { items, nextCursor } = await load(next?.cursor, signal);
      return { load, nextCursor, items: next ? [...shown.current, ...items] : items };
    },
    [load, next],
    // A reconnect must not take a user who has paged back to the first page.
    { keepPrevious: true, refresh: !next },
  );
  const hasFailed = failure != null;
  const items = !value || (hasFailed && value.load !== load) ? NONE : value.items;
  shown.current = items;
  const cursor = value?.nextCursor;
  return {
    items,
    loading,
    failure,
    reload: next && !hasFailed ? () => setNext(undefined) : reload,
    loadMore:
      loading || hasFailed || cursor === undefined ? undefined : () => setNext({ load, cursor }),
    change: (change) => update((page) => ({ ...page, items: change(page.items) })),
  };
}

/** Whether a list has loaded and has no items. */
export function isEmptyList({
  items,
  loading,
  failure,
  loadMore,
}: Omit<Pages<unknown>, "change">): boolean {
  return items.length === 0 && !loading && failure == null && !loadMore;
}
