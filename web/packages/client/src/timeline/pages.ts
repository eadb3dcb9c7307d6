import type { HistoryRange } from "../api/messages/types.js";

/** The size of the newest page, which the user is waiting for. */
export const FIRST_PAGE_SIZE = 50;

/** The size of all other pages. */
export const PAGE_SIZE = 100;

/** The number of messages to load before a requested message. */
const CONTEXT_SIZE = 25;

/** Returns the range of the page that contains a message and some context before it. */
function around(seq: number): HistoryRange {
  return { afterSeq: Math.max(0, seq - 1 - CONTEXT_SIZE), limit: PAGE_SIZE };
}

/**
 * Returns the range that a `Timeline` starting at `from` requests first. An application can use it
 * to prefetch that page before its other scripts have loaded.
 */
export function firstPage(from?: number): HistoryRange {
  return from === undefined ? { limit: FIRST_PAGE_SIZE } : around(from);
}
