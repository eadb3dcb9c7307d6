import type { Timeline } from "@kodama/client";
import { useEffect, useState } from "react";
import { useChat } from "../../chat/context";

/**
 * Whether a timeline is receiving the messages that it missed during a disconnect. They can arrive in
 * many small batches, faster than anyone reads. Still true in the render that shows the last batch.
 */
export function useCatchUp(timeline: Timeline | null): boolean {
  const { client } = useChat();
  const [missedSeq, setMissedSeq] = useState(0);
  useEffect(
    () =>
      client.on("welcome", ({ rooms }) => {
        const lastSeq = rooms.find(({ roomId }) => roomId === timeline?.roomId)?.lastSeq ?? 0;
        setMissedSeq(isBehind(timeline, lastSeq) ? lastSeq : 0);
      }),
    [client, timeline],
  );
  useEffect(() => {
    if (missedSeq > 0 && !isBehind(timeline, missedSeq)) {
      setMissedSeq(0);
    }
  });
  return missedSeq > 0;
}

function isBehind(timeline: Timeline | null, seq: number): boolean {
  const view = timeline?.get();
  return !!view && !view.hasAfter && (view.skippedSeq ?? view.messages.at(-1)?.seq ?? 0) < seq;
}
