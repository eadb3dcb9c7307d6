import type { HistoryRange } from "../api/messages/types.js";

/** Messages in the newest page, which somebody waits for. */
export const FIRST_PAGE_SIZE = 50;

/** Messages in every other page. */
export const PAGE_SIZE = 100;

/** Messages before the one that was asked for. */
const CONTEXT_SIZE = 25;

/** The page in which that message is, with some before it. */
function around(seq: number): HistoryRange {
  return { afterSeq: Math.max(0, seq - 1 - CONTEXT_SIZE), limit: PAGE_SIZE };
}

/**
 * What a `Timeline` that begins there asks for first: for a page that asks for it before its other
 * scripts have come.
 */
export function firstPage(from?: number): HistoryRange {
  return from === undefined ? { limit: FIRST_PAGE_SIZE } : around(from);
}
