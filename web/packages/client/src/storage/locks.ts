import { sleep, Timer } from "../runtime/timing.js";
import { randomUuid } from "../runtime/uuid.js";
import { type Database, promisifyRequest } from "./database.js";
import type { Locks } from "./types.js";

/** Cross-tab locks based on the Web Locks API. The browser releases them when a tab closes. */
export class WebLocks implements Locks {
  constructor(private readonly manager: LockManager) {}

  async hold<T>(name: string, task: () => Promise<T>): Promise<T> {
    return await this.manager.request(name, task);
  }

  take(name: string, waitMs: number): Promise<(() => void) | undefined> {
    return new Promise((resolve, reject) => {
      const options: LockOptions =
        waitMs > 0 ? { signal: AbortSignal.timeout(waitMs) } : { ifAvailable: true };
      this.manager
        .request(name, options, (lock) => {
          if (lock) {
            return new Promise<void>((release) => resolve(() => release()));
          }
          resolve(undefined);
          return undefined;
        })
        .catch((error: unknown) => {
          if (options.signal?.aborted) {
            resolve(undefined);
          } else {
            reject(error);
          }
        });
    });
  }
}

/** In-process locks, for Node and for tests that simulate several tabs. */
export class LocalLocks implements Locks {
  readonly #waiting = new Map<string, (() => void)[]>();

  async hold<T>(name: string, task: () => Promise<T>): Promise<T> {
    const release = await this.take(name, Number.POSITIVE_INFINITY);
    try {
      return await task();
    } finally {
      release?.();
    }
  }

  take(name: string, waitMs: number): Promise<(() => void) | undefined> {
    const waiting = this.#waiting.get(name);
    if (!waiting) {
      this.#waiting.set(name, []);
      return Promise.resolve(this.#releaser(name));
    }
    if (waitMs <= 0) {
      return Promise.resolve(undefined);
    }
    return new Promise((resolve) => {
      const timer = new Timer();
      const grant = () => {
        timer.stop();
        resolve(this.#releaser(name));
      };
      waiting.push(grant);
      if (Number.isFinite(waitMs)) {
        timer.set(waitMs, () => {
          waiting.splice(waiting.indexOf(grant), 1);
          resolve(undefined);
        });
      }
    });
  }

  #releaser(name: string): () => void {
    let released = false;
    return () => {
      if (released) {
        return;
      }
      released = true;
      const next = this.#waiting.get(name)?.shift();
      if (next) {
        next();
      } else {
        this.#waiting.delete(name);
      }
    };
  }
}

interface Lease {
  readonly holder: string;
  readonly untilMs: number;
}

/** The lease duration for `hold`, whose tasks must finish well within it. */
const TASK_LEASE_MS = 30_000;
/**
 * The lease duration for `take`. Browsers run a hidden tab's timers, and so renewals, once a
 * minute.
 */
const LONG_LEASE_MS = 100_000;
const RENEWAL_INTERVAL_MS = 20_000;
const POLL_INTERVAL_MS = 100;

/**
 * Cross-tab locks based on leases in IndexedDB, for pages without the Web Locks API. That API
 * requires a secure context, and servers in home networks often run without TLS.
 *
 * A transaction makes acquisition atomic across tabs. An unloading page has no time for a
 * transaction, so it marks its lease as released in `localStorage`. If a tab crashes, a lease from
 * `take` expires after 100 s. A lease from `hold`, whose task must finish within 20 s, expires
 * after 30 s.
 */
export class LeaseLocks implements Locks {
  readonly #holder = randomUuid();

  constructor(private readonly database: Database) {}

  async hold<T>(name: string, task: () => Promise<T>): Promise<T> {
    const lease = await this.#acquire(name, TASK_LEASE_MS, Number.POSITIVE_INFINITY);
    try {
      return await task();
    } finally {
      await this.#release(name, lease);
    }
  }

  async take(name: string, waitMs: number): Promise<(() => void) | undefined> {
    const lease = await this.#acquire(name, LONG_LEASE_MS, waitMs);
    if (lease === undefined) {
      return undefined;
    }
    // A failed cleanup is retried on the next call.
    this.#sweep().catch(() => {});
    const renewal = setInterval(() => {
      // Ignore a failed renewal. The next one may succeed before the lease expires.
      this.#tryAcquire(name, lease, LONG_LEASE_MS).catch(() => {});
    }, RENEWAL_INTERVAL_MS);
    const onPageHide = (event: Event) => {
      // A page in the back/forward cache can be shown again.
      if (!(event as PageTransitionEvent).persisted) {
        markReleased(name, lease);
      }
    };
    globalThis.addEventListener?.("pagehide", onPageHide);
    return () => {
      clearInterval(renewal);
      globalThis.removeEventListener?.("pagehide", onPageHide);
      void this.#release(name, lease);
    };
  }

  /** Returns the holder id once the lease is acquired, or undefined after `waitMs`. */
  async #acquire(name: string, leaseMs: number, waitMs: number): Promise<string | undefined> {
    const holder = `${this.#holder}:${randomUuid()}`;
    const deadline = Date.now() + waitMs;
    while (!(await this.#tryAcquire(name, holder, leaseMs))) {
      if (Date.now() >= deadline) {
        return undefined;
      }
      await sleep(POLL_INTERVAL_MS * (0.5 + Math.random()));
    }
    return holder;
  }

  /** Acquires or renews a lease. Returns false if another holder has it. */
  #tryAcquire(name: string, holder: string, leaseMs: number): Promise<boolean> {
    return this.database.run("leases", "readwrite", async (store) => {
      const lease = await promisifyRequest<Lease | undefined>(store.get(name));
      if (lease && lease.holder !== holder && isHeld(name, lease)) {
        return false;
      }
      await promisifyRequest(
        store.put({ holder, untilMs: Date.now() + leaseMs } satisfies Lease, name),
      );
      if (lease?.holder !== holder) {
        clearReleased(name);
      }
      return true;
    });
  }

  /** Deletes the expired and released leases of closed tabs, which would otherwise accumulate. */
  #sweep(): Promise<void> {
    return this.database.run("leases", "readwrite", async (store) => {
      const [names, leases] = await Promise.all([
        promisifyRequest(store.getAllKeys()),
        promisifyRequest<Lease[]>(store.getAll()),
      ]);
      for (const [index, name] of names.entries()) {
        const lease = leases[index];
        if (lease && !isHeld(String(name), lease)) {
          store.delete(name);
          clearReleased(String(name));
        }
      }
    });
  }

  async #release(name: string, holder: string | undefined): Promise<void> {
    try {
      await this.database.run("leases", "readwrite", async (store) => {
        const lease = await promisifyRequest<Lease | undefined>(store.get(name));
        if (lease?.holder === holder) {
          await promisifyRequest(store.delete(name));
        }
      });
    } catch {
      // The lease expires anyway.
    }
  }
}

function isHeld(name: string, lease: Lease): boolean {
  return lease.untilMs > Date.now() && releasedHolder(name) !== lease.holder;
}

const RELEASED_KEY_PREFIX = "kodama:left:";

/** Records that the page that holds a lease has unloaded. */
function markReleased(name: string, holder: string): void {
  try {
    globalThis.localStorage?.setItem(RELEASED_KEY_PREFIX + name, holder);
  } catch {
    // `localStorage` is unavailable. The lease expires anyway.
  }
}

/** Returns the holder that last marked this lock as released. It may not be the current holder. */
function releasedHolder(name: string): string | undefined {
  try {
    return globalThis.localStorage?.getItem(RELEASED_KEY_PREFIX + name) ?? undefined;
  } catch {
    return undefined;
  }
}

function clearReleased(name: string): void {
  if (releasedHolder(name) !== undefined) {
    globalThis.localStorage?.removeItem(RELEASED_KEY_PREFIX + name);
  }
}
