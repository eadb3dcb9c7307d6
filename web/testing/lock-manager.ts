type Task = (lock: object | null) => unknown;

/** The subset of the Web Locks API that the SDK uses. All tabs of a browser share one instance. */
export class FakeLockManager {
  readonly #queues = new Map<string, (() => void)[]>();

  async request(name: string, ...rest: [Task] | [LockOptions, Task]): Promise<unknown> {
    const [options, task] = rest.length === 1 ? [{}, rest[0]] : rest;
    const queue = this.#queues.get(name);
    if (queue && options.ifAvailable) {
      return task(null);
    }
    if (queue) {
      await new Promise<void>((resolve, reject) => {
        queue.push(resolve);
        options.signal?.addEventListener("abort", () => {
          queue.splice(queue.indexOf(resolve), 1);
          reject(options.signal?.reason);
        });
      });
    } else {
      this.#queues.set(name, []);
    }
    try {
      return await task({ name });
    } finally {
      const next = this.#queues.get(name)?.shift();
      if (next) {
        next();
      } else {
        this.#queues.delete(name);
      }
    }
  }
}
