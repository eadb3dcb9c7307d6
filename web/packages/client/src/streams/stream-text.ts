import type { StreamPiece } from "../api/schemas.js";

/** Assembles a text from pieces that may be repeated, overlapping or missing. */
export class StreamText {
  #text = "";
  /** The newest run of consecutive pieces after a gap. A fetched text may end before it does. */
  #ahead: StreamPiece | undefined;

  /** The text up to the first gap. It only grows. */
  get text(): string {
    return this.#text;
  }

  get hasGap(): boolean {
    return this.#ahead !== undefined;
  }

  add(piece: StreamPiece): void {
    if (!this.#append(piece)) {
      const ahead = this.#ahead;
      this.#ahead =
        ahead && ahead.offset + ahead.text.length === piece.offset
          ? { offset: ahead.offset, text: ahead.text + piece.text }
          : piece;
    } else if (this.#ahead && this.#append(this.#ahead)) {
      this.#ahead = undefined;
    }
  }

  #append({ offset, text }: StreamPiece): boolean {
    const overlap = this.#text.length - offset;
    if (overlap >= 0) {
      this.#text += text.slice(overlap);
    }
    return overlap >= 0;
  }
}
