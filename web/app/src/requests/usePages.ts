import { useCallback, useEffect, useRef, useState } from "react";

export interface ResultPage<T> {
  readonly items: readonly T[];
  readonly nextCursor?: string | undefined;
}

/** The loaded pages of a list. */
export interface Pages<T> {
  readonly items: readonly T[];
  readonly loading: boolean;
  readonly failure: unknown;
  /** Loads the next page. Undefined if there is none or a request is in flight. */
  readonly loadMore: (() => void) | undefined;
  /** Updates the loaded items locally. */
  readonly change: (update: (items: readonly T[]) => readonly T[]) => void;
}

type State<T> = Pick<Pages<T>, "items" | "loading" | "failure"> & {
  readonly cursor?: string | undefined;
};

/** Loads a paginated list. Restarts from the first page when `load` changes. */
export function usePages<T>(
  load: (cursor: string | undefined, signal: AbortSignal) => Promise<ResultPage<T>>,
): Pages<T> {
  const [state, setState] = useState<State<T>>({ items: [], loading: true, failure: null });
  const asking = useRef(new AbortController());
  const ask = useCallback(
    (cursor: string | undefined) => {
      asking.current.abort();
      const abort = new AbortController();
      const { signal } = abort;
      asking.current = abort;
      setState((before) => ({ ...before, loading: true, failure: null }));
      load(cursor, signal).then(
        ({ items, nextCursor }) => {
          if (!signal.aborted) {
            setState((before) => ({
              items: cursor === undefined ? items : [...before.items, ...items],
              cursor: nextCursor,
              loading: false,
              failure: null,
            }));
          }
        },
        (failure: unknown) => {
          if (!signal.aborted) {
            setState((before) => ({ ...before, loading: false, failure }));
          }
        },
      );
    },
    [load],
  );
  useEffect(() => {
    ask(undefined);
    return () => asking.current.abort();
  }, [ask]);
  const { items, loading, failure, cursor } = state;
  return {
    items,
    loading,
    failure,
    loadMore: loading || cursor === undefined ? undefined : () => ask(cursor),
    change: (update) => setState((before) => ({ ...before, items: update(before.items) })),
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
