import type { Welcome } from "../connection/types.js";
import { RefusedError } from "../errors.js";

export type ContentLimits = Pick<Welcome, "maxContent" | "maxContentOther">;

/** The limits that apply until a welcome reports the server's. */
export const DEFAULT_LIMITS: ContentLimits = { maxContent: 4_000 };

const MAX_NOTE_BYTES = 32_768;
const MAX_SIGNAL_BYTES = 65_536;
const MAX_DATA_BYTES = 4096;

/**
 * Validates a message against the server's rules.
 *
 * @throws RefusedError if the server would reject it
 */
export function checkContent(
  content: string,
  messageType: string,
  limits: ContentLimits,
  isNote: boolean,
): void {
  if (content === "") {
    throw new RefusedError("bad_request", "content is empty");
  }
  // A lone surrogate cannot be encoded as UTF-8, and the server cannot store a NUL.
  if (content.includes("\0") || /\p{Surrogate}/u.test(content)) {
    throw new RefusedError("bad_request", "content has a NUL or a lone surrogate");
  }
  const { maxContent, maxContentOther = isNote ? MAX_NOTE_BYTES : undefined } = limits;
  if ((isNote || messageType !== "text") && maxContentOther !== undefined) {
    if (new TextEncoder().encode(content).length > maxContentOther) {
      throw new RefusedError("too_large", `content exceeds ${maxContentOther} bytes`);
    }
    // A code point has one or two UTF-16 units, so count only if the length exceeds the limit.
  } else if (content.length > maxContent && countCodePoints(content) > maxContent) {
    throw new RefusedError("too_large", `content exceeds ${maxContent} characters`);
  }
  if (!/^[a-z0-9][a-z0-9_.-]{0,31}$/.test(messageType)) {
    throw new RefusedError("bad_request", "messageType must be 1 to 32 of a-z 0-9 _ . -");
  }
}

/**
 * Validates the size of a call signal. An oversized frame would close the connection.
 *
 * @throws RefusedError if the server would reject it
 */
export function checkSignal(data: unknown): void {
  checkSize(data, MAX_SIGNAL_BYTES);
}

/** @throws RefusedError if the server would send the message without its data */
export function checkMessageData(data: unknown): void {
  checkSize(data, MAX_DATA_BYTES);
}

function checkSize(data: unknown, maxBytes: number): void {
  if (new TextEncoder().encode(JSON.stringify(data)).length > maxBytes) {
    throw new RefusedError("too_large", `data exceeds ${maxBytes} bytes`);
  }
}

function countCodePoints(text: string): number {
  let count = 0;
  for (const _ of text) {
    count++;
  }
  return count;
}
