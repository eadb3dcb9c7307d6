import type { Room } from "@kodama/client";
import { lazyComponent } from "@kodama/ui";
import { useState } from "react";
import { useRoomModel } from "../model/useModel";
import type { SummaryRange } from "./useModelSummary";

const SummaryDialog = lazyComponent(() => import("./SummaryDialog"));

/**
 * Returns "Summarize" for a room. `open` is undefined if the user cannot use a model there. Render
 * `dialog` in a `Suspense` outside the message list.
 */
export function useSummaryDialog(room: Room) {
  const [range, open] = useState<SummaryRange>();
  const isAvailable = useRoomModel(room.roomId).chat !== undefined && room.role !== null;
  const dialog = range && (
    <SummaryDialog room={room} range={range} onClose={() => open(undefined)} />
  );
  return { open: isAvailable ? open : undefined, dialog };
}
