import { type LoadState, useLoad } from "./useLoad";

/** The results and loading state of a query. */
export interface SearchState<T> extends LoadState {
  readonly query: string;
  readonly items: readonly T[];
  readonly searching: boolean;
}

const DEBOUNCE_MS = 180;
const NONE: readonly never[] = [];

/**
 * A debounced search that discards stale responses. The previous results stay until new ones
 * arrive. `find` must be stable.
 */
export function useSearch<T>(
  query: string,
  find: (query: string, signal: AbortSignal) => Promise<readonly T[]>,
): SearchState<T> {
  const { value, loading, failure, reload } = useLoad(
    async (signal) => ({ query, items: await find(query, signal) }),
    [query, find],
    { keepPrevious: true, delayMs: DEBOUNCE_MS },
  );
  const found = failure == null ? (value ?? { query: "", items: NONE }) : { query, items: NONE };
  return { ...found, searching: loading, loading, failure, reload };
}
