/** Named locks that all tabs of the origin share. */
export interface Locks {
  /** Waits for the lock and runs the task while holding it. The task must finish within 20 s. */
  hold<T>(name: string, task: () => Promise<T>): Promise<T>;
  /**
   * Acquires the lock and holds it until the returned function is called or the tab closes. Returns
   * `undefined` if the lock is not available within `waitMs`.
   */
  take(name: string, waitMs: number): Promise<(() => void) | undefined>;
}
