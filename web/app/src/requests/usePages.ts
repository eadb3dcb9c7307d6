import { useCallback, useEffect, useRef, useState } from "react";

export interface ResultPage<T> {
  readonly items: readonly T[];
  readonly nextCursor?: string | undefined;
}

/** The pages of a list that have come so far. */
export interface Pages<T> {
  readonly items: readonly T[];
  readonly loading: boolean;
  readonly failure: unknown;
  /** Asks for the next page; absent where there is none, or one is on its way. */
  readonly loadMore: (() => void) | undefined;
  /** Puts what is now true in place of what was loaded. */
  readonly change: (update: (items: readonly T[]) => readonly T[]) => void;
}

type State<T> = Pick<Pages<T>, "items" | "loading" | "failure"> & {
  readonly cursor?: string | undefined;
};

/** A long list of the server, page by page; from its beginning when `load` is another. */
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
