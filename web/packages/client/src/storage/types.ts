/** Locks by name, shared by all tabs of the origin. */
export interface Locks {
  /** Runs the task, which must end within 20 s, while holding the lock; waits for it. */
  hold<T>(name: string, task: () => Promise<T>): Promise<T>;
  /**
   * Takes the lock if it comes free within that time, and keeps it until the returned function is
   * called or the tab is gone; `undefined` when it did not.
   */
  take(name: string, waitMs: number): Promise<(() => void) | undefined>;
}
