import { useNavigation } from "@kodama/ui/browser";
import { useLayoutEffect } from "react";
import type { ScrollState } from "./useVirtualRows";

/** Keeps the first visible message in the history entry, once the list is at its initial position. */
export function useSavePosition(roomId: string, opened: boolean, { anchor, list }: ScrollState) {
  const { trackPosition } = useNavigation();
  useLayoutEffect(() => {
    const read = () => {
      const { rows = [], offset = 0 } = list() ?? {};
      const row = rows.find(({ seq, end }) => seq && end > offset);
      const isAtNewest = anchor.atEnd;
      return row && { list: roomId, key: String(row.seq), top: row.start - offset, isAtNewest };
    };
    return opened ? trackPosition(read) : undefined;
  }, [roomId, opened, anchor, list, trackPosition]);
}
