import type { HistoryRange } from "../api/messages/types.js";

/** Messages in the newest page, which somebody waits for. */
export const PAGE = 50;

/** Messages in every other page. */
export const NEXT_PAGE = 100;

/** Messages before the one that was asked for. */
const CONTEXT = 25;

/** The page in which that message is, with some before it. */
function around(seq: number): HistoryRange {
  return { afterSeq: Math.max(0, seq - 1 - CONTEXT), limit: NEXT_PAGE };
}

/**
 * What a `Timeline` that begins there asks for first: for a page that asks for it before its other
 * scripts have come.
 */
export function firstPage(from?: number): HistoryRange {
  return from === undefined ? { limit: PAGE } : around(from);
}
