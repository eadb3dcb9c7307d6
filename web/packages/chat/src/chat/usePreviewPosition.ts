import type { Timeline } from "@kodama/client";
import { useEffect } from "react";
import { useChatState } from "./context";

/** Advances a timeline or thread of a previewed channel to the room's last fetched position. */
export function usePreviewPosition(view: Pick<Timeline, "roomId" | "advance"> | null): void {
  const room = useChatState(({ rooms }) => {
    const found = view ? rooms.get(view.roomId) : undefined;
    return found?.role === null ? found : undefined;
  });
  const { lastSeq, lastRev = 0 } = room ?? {};
  useEffect(() => {
    if (lastSeq !== undefined) {
      view?.advance(lastSeq, lastRev);
    }
  }, [view, lastSeq, lastRev]);
}
