import { ProblemError } from "@kodama/client";

/** `isLatest` returns false once another task with the same key has started. */
type Task = (isLatest: () => boolean) => Promise<unknown>;

export type Schedule = (run: () => void, delayMs: number) => unknown;

/** A task waits one to two times this long, so that the clients of a room do not all ask at once. */
const DELAY_MS = 600;
const MAX_DOUBLINGS = 5;

/**
 * Runs the requests that keep the page in step with the server. Waiting tasks with the same key are
 * coalesced, failed tasks are retried with exponential backoff, and all of them wait while offline.
 */
export class Refresher {
  readonly #isOnline: () => boolean;
  readonly #schedule: Schedule;
  readonly #waiting = new Map<string, Task>();
  readonly #latest = new Map<string, object>();
  #isScheduled = false;
  #failedRounds = 0;

  constructor(isOnline: () => boolean, schedule: Schedule = (run, ms) => setTimeout(run, ms)) {
    this.#isOnline = isOnline;
    this.#schedule = schedule;
  }

  enqueue(key: string, task: Task): void {
    this.#waiting.set(key, task);
    this.#scheduleFlush();
  }

  #scheduleFlush(): void {
    if (!this.#isScheduled) {
      this.#isScheduled = true;
      const doublings = Math.min(this.#failedRounds, MAX_DOUBLINGS);
      this.#schedule(() => this.flush(), DELAY_MS * 2 ** doublings * (1 + Math.random()));
    }
  }

  /** Replaces the waiting task. Rejects if the first attempt fails; callers may ignore that. */
  runNow(key: string, task: Task): Promise<unknown> {
    const attempt = {};
    const isLatest = () => this.#latest.get(key) === attempt;
    this.cancel(key);
    this.#latest.set(key, attempt);
    const done = task(isLatest);
    done.then(
      () => {
        this.#failedRounds = 0;
      },
      () => {
        if (isLatest()) {
          this.#failedRounds += this.#isScheduled ? 0 : 1;
          this.enqueue(key, this.#waiting.get(key) ?? task);
        }
      },
    );
    return done;
  }

  cancel(key: string): void {
    this.#waiting.delete(key);
  }

  /** Starts all waiting tasks, if online. */
  flush(): void {
    this.#isScheduled = false;
    if (this.#isOnline()) {
      for (const [key, task] of [...this.#waiting]) {
        void this.runNow(key, task);
      }
    }
  }

  /** Ends the backoff after a reconnect, and schedules the waiting tasks. */
  reset(): void {
    this.#isScheduled = false;
    this.#failedRounds = 0;
    if (this.#waiting.size > 0) {
      this.#scheduleFlush();
    }
  }
}

/** Ignores that the room or message is gone, which no retry changes. */
export function unlessRejected(error: unknown): void {
  if (!(error instanceof ProblemError && /^(not_|invalid$)/.test(error.code))) {
    throw error;
  }
}
