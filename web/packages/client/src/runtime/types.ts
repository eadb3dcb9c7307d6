/**
 * A value that changes over time. `get` returns the same object until something changed, and both
 * functions may be passed around unbound:
 * `useSyncExternalStore(readable.subscribe, readable.get)`.
 */
export interface Readable<T> {
  readonly get: () => T;
  /** Calls the listener after each change; returns what ends that. */
  readonly subscribe: (listener: () => void) => () => void;
}
