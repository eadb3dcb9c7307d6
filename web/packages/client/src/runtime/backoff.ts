/**
 * Full-jitter exponential backoff: each wait is random between zero and a cap that doubles. Source:
 * Brooker, "Exponential Backoff And Jitter", AWS Architecture Blog, 2015.
 */
export class Backoff {
  #failures = 0;

  constructor(
    private readonly baseMs: number,
    private readonly capMs: number,
    private readonly random: () => number,
  ) {}

  get failures(): number {
    return this.#failures;
  }

  /** The wait before the next attempt; at least one millisecond. */
  next(): number {
    const ceiling = Math.min(this.capMs, this.baseMs * 2 ** Math.min(this.#failures, 20));
    this.#failures++;
    return 1 + Math.floor(this.random() * ceiling);
  }

  /** Success: the next failure starts from the beginning. */
  reset(): void {
    this.#failures = 0;
  }
}
