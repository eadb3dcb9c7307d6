import type { Room } from "@kodama/client";
import { useMediaQuery } from "../../browser/page";
import type { Row } from "./rows";

/** Channels and groups are one reading column where there is room for it; a talk has bubbles. */
export type RowLayout = "column" | "group" | "direct";

export function useRowLayout(room: Room): RowLayout {
  const isNarrow = useMediaQuery("(width < 44rem)");
  return room.roomType === "direct" ? "direct" : isNarrow ? "group" : "column";
}

/** How high a line of text in a row is, in pixels. */
const LINE_HEIGHT = { column: 24, group: 23, direct: 23 };
/** Of what a message answers, above it. */
const QUOTE_HEIGHT = 26;
/** What a line that breaks leaves free at its end: half a word. */
const WRAP_SLACK = 18;

/**
 * How high a row will be, until it is on the page. Where that is right, which it is for most, nothing has to
 * be put right while somebody scrolls. `width` is that of the list.
 */
export function estimateRowHeight(row: Row | undefined, layout: RowLayout, width: number): number {
  switch (row?.kind) {
    case undefined:
    case "event":
      return 32;
    case "commandResponse":
      return 92;
    case "day":
      return 38;
    case "new":
      return 40;
    case "bubble": {
      const { first, last, mine, bubble } = row;
      const column = Math.min(width, 768);
      const room = layout === "column" ? column - 144 : Math.min(544, column - 124) - 26;
      const lines = bubble.lines.reduce(
        (sum, line) =>
          sum + (line <= room ? 1 : Math.ceil(line / Math.max(WRAP_SLACK, room - WRAP_SLACK))),
        0,
      );
      const quote = (bubble.message ?? bubble.pending)?.quoteSeq === undefined ? 0 : QUOTE_HEIGHT;
      const text = lines * LINE_HEIGHT[layout] + quote;
      if (layout === "column") {
        return text + (first ? 28 : 2) + (last ? 7 : 2);
      }
      const name = first && !mine && layout === "group" ? 20 : 0;
      return text + 14 + name + (first ? 6 : 2) + (last ? 4 : 2);
    }
  }
}
