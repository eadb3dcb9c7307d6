import type { HistoryRange } from "@kodama/client";

/** The number of messages that the offline copy keeps of a room. */
export const STORED_MESSAGES = 100;

/** Extends the page that opens a room near its end, so that the offline copy needs no other request. */
export function openingPage(
  { afterSeq }: HistoryRange,
  lastSeq = Number.POSITIVE_INFINITY,
): HistoryRange {
  const limit = STORED_MESSAGES;
  return { afterSeq: afterSeq && Math.max(0, Math.min(afterSeq, lastSeq - limit)), limit };
}
