import { useEffect, useState } from "react";

/** What was found for a query, or that it is being looked for. */
export interface SearchState<T> {
  readonly query: string;
  readonly items: readonly T[];
  readonly searching: boolean;
  readonly failure: unknown;
}

const DEBOUNCE_MS = 180;

/**
 * Asks the server while a person types, once they pause; an answer that was overtaken is thrown
 * away. What was found last stays until there is something newer. `find` must be stable.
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
