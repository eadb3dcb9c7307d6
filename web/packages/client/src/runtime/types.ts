/**
 * An observable value. `get` returns the same object until the value changes. Both functions can be
 * passed unbound: `useSyncExternalStore(readable.subscribe, readable.get)`.
 */
export interface Readable<T> {
  readonly get: () => T;
  /** Calls the listener after each change. Returns a function that unsubscribes. */
  readonly subscribe: (listener: () => void) => () => void;
}
