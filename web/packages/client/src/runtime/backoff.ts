/**
 * Full-jitter exponential backoff: each delay is random between zero and a ceiling that doubles.
 * Source: Brooker, "Exponential Backoff And Jitter", AWS Architecture Blog, 2015.
 */
export class Backoff {
  readonly #baseMs: number;
  readonly #capMs: number;
  readonly #random: () => number;
  #failures = 0;

  constructor(baseMs: number, capMs: number, random: () => number) {
    this.#baseMs = baseMs;
    this.#capMs = capMs;
    this.#random = random;
  }

  get failures(): number {
    return this.#failures;
  }

  /** Counts a failure and returns the delay before the next attempt, at least one millisecond. */
  next(): number {
    const ceiling = Math.min(this.#capMs, this.#baseMs * 2 ** Math.min(this.#failures, 20));
    this.#failures++;
    return 1 + Math.floor(this.#random() * ceiling);
  }

  /** Resets the delay after a success. */
  reset(): void {
    this.#failures = 0;
  }
}
