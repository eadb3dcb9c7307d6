/** The client's timeouts and intervals, in milliseconds. Only tests should need to change them. */
export interface Timing {
  /** The maximum delay before the first reconnect. It doubles with each failure. */
  readonly backoffBaseMs: number;
  readonly backoffCapMs: number;
  /** A connection that lasts this long resets the backoff. */
  readonly stableAfterMs: number;
  /** The timeout from opening the socket to the welcome. */
  readonly welcomeTimeoutMs: number;
  /** The timeout for a response to a ping, after which the connection is closed. */
  readonly silenceGraceMs: number;
  /** An unacknowledged `send` is resent after this time. */
  readonly ackTimeoutMs: number;
  /** How long an acked message from an earlier page load waits for its confirmation. */
  readonly confirmTimeoutMs: number;
  /** An unanswered `sync` is retried after this time. */
  readonly syncTimeoutMs: number;
  /** The minimum time between two batches of read markers, or two presence subscriptions. */
  readonly signalIntervalMs: number;
  /** The interval between typing frames while the user is typing. */
  readonly typingRepeatMs: number;
  /** Another user's typing indicator expires after this time without an update. */
  readonly typingExpiryMs: number;
  /** How often a tab checks for unsent messages from closed tabs. */
  readonly adoptEveryMs: number;
  /** How long a reloaded tab waits for the previous page to release the device id. */
  readonly deviceWaitMs: number;
  /** The timeout for the outbox store, after which a message is sent without being persisted. */
  readonly storeWaitMs: number;
}

export const DEFAULT_TIMING: Timing = {
  backoffBaseMs: 1_000,
  backoffCapMs: 20_000,
  stableAfterMs: 10_000,
  welcomeTimeoutMs: 15_000,
  silenceGraceMs: 10_000,
  ackTimeoutMs: 15_000,
  confirmTimeoutMs: 10_000,
  syncTimeoutMs: 10_000,
  signalIntervalMs: 500,
  typingRepeatMs: 3_000,
  typingExpiryMs: 8_000,
  adoptEveryMs: 10_000,
  deviceWaitMs: 500,
  storeWaitMs: 2_000,
};

/** The maximum delay of `setTimeout`. A larger value would fire immediately. */
const MAX_TIMER_MS = 2 ** 31 - 1;

/** A restartable timer with at most one pending task. */
export class Timer {
  #pending: ReturnType<typeof setTimeout> | undefined;

  get isSet(): boolean {
    return this.#pending !== undefined;
  }

  /** Schedules a task, replacing the pending one. */
  set(delayMs: number, task: () => void): void {
    this.stop();
    this.#pending = setTimeout(
      () => {
        this.#pending = undefined;
        task();
      },
      Math.min(Math.max(0, delayMs), MAX_TIMER_MS),
    );
  }

  stop(): void {
    clearTimeout(this.#pending);
    this.#pending = undefined;
  }
}

/** Returns a monotonic time in milliseconds. Only differences are meaningful. */
export function monotonicMs(): number {
  return performance.now();
}

/** Resolves after the delay, or rejects when the signal aborts. */
export function sleep(ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    const abort = () => {
      clearTimeout(timer);
      reject(signal?.reason);
    };
    const timer = setTimeout(() => {
      signal?.removeEventListener("abort", abort);
      resolve();
    }, ms);
    signal?.addEventListener("abort", abort, { once: true });
    if (signal?.aborted) {
      abort();
    }
  });
}
