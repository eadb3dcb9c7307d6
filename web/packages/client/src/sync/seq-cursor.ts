/** Where a message stands to a reader's position: had, the next, or with something missing before. */
export type SeqOrder = "past" | "next" | "ahead";

/**
 * How far one reader has the messages of one room: up to its position it has every one, and of each
 * further message the cursor tells whether it is the next. Whoever shows messages asks it, so that a
 * room comes once, in order and without a gap, whatever brings the messages.
 */
export class SeqCursor {
  #position: number;
  #newest: number;

  /** @param position the `seq` up to which the reader has, or wants to leave out, everything */
  constructor(position: number) {
    this.#position = position;
    this.#newest = position;
  }

  /** The last `seq` that was taken. */
  get position(): number {
    return this.#position;
  }

  /** The highest `seq` that is known to exist. */
  get newest(): number {
    return this.#newest;
  }

  get isBehind(): boolean {
    return this.#newest > this.#position;
  }

  /** Takes a message if it is the next, and remembers that it exists. */
  accept(seq: number): SeqOrder {
    this.observe(seq);
    if (seq <= this.#position) {
      return "past";
    }
    if (seq > this.#position + 1) {
      return "ahead";
    }
    this.#position = seq;
    return "next";
  }

  /** The room has messages up to there. */
  observe(seq: number): void {
    this.#newest = Math.max(this.#newest, seq);
  }

  /** Goes on after a later place, without what is between. */
  skipTo(seq: number): void {
    this.#position = seq;
    this.observe(seq);
  }

  /** Goes on after an earlier place: what was after it exists no more. */
  restart(seq: number): void {
    this.#position = seq;
    this.#newest = seq;
  }
}
