import type { Room } from "@kodama/client";
import { host, useMediaQuery } from "@kodama/ui/browser";
import type { Row } from "./rows";

/**
 * The message layout. Channels and groups use a single column on wide screens. Direct rooms,
 * narrow screens and embedded conversations use bubbles.
 */
export type RowLayout = "column" | "group" | "direct";

export function useRowLayout(room: Room): RowLayout {
  const isNarrow = useMediaQuery("(width < 44rem)") || host.isEmbedded;
  return room.roomType === "direct" ? "direct" : isNarrow ? "group" : "column";
}

/** The line height of each layout, in pixels. */
const LINE_HEIGHT = { column: 24, group: 23, direct: 23 };
/** The height of the quote above a message. */
const QUOTE_HEIGHT = 26;
/** The average space left at the end of a wrapped line: half a word. */
const WRAP_SLACK = 18;

/**
 * Estimates a row's height before it is rendered. Most estimates are exact, which avoids
 * corrections while scrolling. `width` is the width of the list.
 */
export function estimateRowHeight(row: Row | undefined, layout: RowLayout, width: number): number {
  switch (row?.kind) {
    case undefined:
    case "event":
    case "expiredRoot":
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
