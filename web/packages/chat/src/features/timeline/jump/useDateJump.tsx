import type { Room } from "@kodama/client";
import { lazyComponent } from "@kodama/ui";
import { useState } from "react";

const DateDialog = lazyComponent(() => import("./DateDialog"));

/** Returns "Jump to date" for a room or one of its threads. Render `dialog` in a `Suspense` outside the list. */
export function useDateJump(
  room: Room,
  threadSeq: number | undefined,
  onGo: (seq: number) => void,
) {
  const [day, open] = useState<Date>();
  const dialog = day && (
    <DateDialog
      room={room}
      threadSeq={threadSeq}
      initial={day}
      onGo={onGo}
      onClose={() => open(undefined)}
    />
  );
  return { open, dialog };
}
