import { useEffect, useState } from "react";

/** The results and loading state of a query. */
export interface SearchState<T> {
  readonly query: string;
  readonly items: readonly T[];
  readonly searching: boolean;
  readonly failure: unknown;
}

const DEBOUNCE_MS = 180;

/**
 * A debounced search that discards stale responses. The previous results stay until new ones
 * arrive. `find` must be stable.
 */
export function useSearch<T>(
  query: string,
  find: (query: string, signal: AbortSignal) => Promise<readonly T[]>,
): SearchState<T> {
  const [found, setFound] = useState<SearchState<T>>({
    query: "",
    items: [],
    searching: true,
    failure: null,
  });
  useEffect(() => {
    const abort = new AbortController();
    setFound((before) => ({ ...before, searching: true, failure: null }));
    const timer = setTimeout(() => {
      find(query, abort.signal).then(
        (items) => {
          if (!abort.signal.aborted) {
            setFound({ query, items, searching: false, failure: null });
          }
        },
        (failure: unknown) => {
          if (!abort.signal.aborted) {
            setFound({ query, items: [], searching: false, failure });
          }
        },
      );
    }, DEBOUNCE_MS);
    return () => {
      clearTimeout(timer);
      abort.abort();
    };
  }, [query, find]);
  return found;
}
