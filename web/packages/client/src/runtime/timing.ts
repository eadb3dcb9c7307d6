/** Every duration of the live client, in milliseconds. The defaults are right outside of tests. */
export interface Timing {
  /** Longest first wait between two attempts to connect; it doubles with each failure. */
  readonly backoffBaseMs: number;
  readonly backoffCapMs: number;
  /** A connection that lived this long was a success, and the waits start from the beginning. */
  readonly stableAfterMs: number;
  /** From opening a socket to the welcome. */
  readonly welcomeTimeoutMs: number;
  /** After a ping: silence for this long means that the connection is dead. */
  readonly silenceGraceMs: number;
  /** A `send` without an answer is repeated after this. */
  readonly ackTimeoutMs: number;
  /** How long a message that an earlier page may have sent already waits for its final form. */
  readonly confirmTimeoutMs: number;
  /** A `sync` without an answer is repeated after this. */
  readonly syncTimeoutMs: number;
  /** Least time between two bursts of read marks, and between two lists of watched users. */
  readonly signalIntervalMs: number;
  /** While somebody types, others are told this often. */
  readonly typingRepeatMs: number;
  /** Who typed and was not heard of for this long has stopped. */
  readonly typingExpiryMs: number;
  /** How often a tab looks for messages that closed tabs have left. */
  readonly adoptEveryMs: number;
  /** How long a reloaded tab waits for its former self to let go of the device id. */
  readonly deviceWaitMs: number;
  /** A store that does not answer for this long is not waited for: the message is sent unkept. */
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

/** Longer than this a timer cannot wait: it would fire at once. */
const MAX_TIMER_MS = 2 ** 31 - 1;

/** A timer that can be set again and stopped; at most one is pending. */
export class Timer {
  #pending: ReturnType<typeof setTimeout> | undefined;

  get isSet(): boolean {
    return this.#pending !== undefined;
  }

  /** Replaces what was pending. */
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

/** Milliseconds that never go back; only differences mean something. */
export function monotonicMs(): number {
  return performance.now();
}

export function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
