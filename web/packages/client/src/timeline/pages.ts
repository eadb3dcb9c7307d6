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

/**
 * Returns a page before `seq` that ends at a multiple of half its size. All readers of a room
 * then request the same pages, which the server caches. The range can include `seq` and later
 * messages, and has at least half a page of earlier ones if they exist.
 */
export function alignedPageBefore(seq: number): HistoryRange {
  const step = PAGE_SIZE / 2;
  return { beforeSeq: Math.ceil((seq - 1) / step) * step + 1, limit: PAGE_SIZE };
}
