/** How a message relates to a cursor: already received, next in order, or after a gap. */
export type SeqOrder = "past" | "next" | "ahead";

/**
 * A reader's position in a room. The reader has every message up to the position, and the cursor
 * classifies each new message. Readers use it to get messages once, in order and without gaps,
 * regardless of their source.
 */
export class SeqCursor {
  #position: number;
  #newest: number;

  /** @param position the `seq` up to which the reader has or skips all messages */
  constructor(position: number) {
    this.#position = position;
    this.#newest = position;
  }

  /** The last accepted `seq`. */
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

  /** Records that a message exists, and advances the position if it is the next one. */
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

  /** Records that the room has messages up to `seq`. */
  observe(seq: number): void {
    this.#newest = Math.max(this.#newest, seq);
  }

  /** Moves the position forward, skipping the messages in between. */
  skipTo(seq: number): void {
    this.#position = seq;
    this.observe(seq);
  }

  /** Moves the position back, because the later messages no longer exist. */
  restart(seq: number): void {
    this.#position = seq;
    this.#newest = seq;
  }
}
