import type { Room, TimelineView } from "@kodama/client";
import { useLayoutEffect, useRef, useState } from "react";
import { nextUnreadDivider, type UnreadDividerState } from "./unreadDivider";

/** Where the line of new messages stands, if there is one. */
export function useUnreadDivider(
  room: Room,
  view: TimelineView,
  attended: boolean,
  selfId: string,
): UnreadDividerState {
  const { readSeq, unread } = room;
  const opened = () => nextUnreadDivider(null, { kind: "opened", readSeq, unread });
  const [line, setLine] = useState<UnreadDividerState>(opened);
  const [readBefore, setReadBefore] = useState(readSeq);
  if (readBefore !== readSeq) {
    setReadBefore(readSeq);
    if (readSeq < readBefore) {
      // The reader has marked something as unread.
      setLine(opened);
    }
  }
  // What there was when the room was opened is no news when it is loaded.
  const seen = useRef(room.lastSeq);
  const last = view.messages.at(-1);
  useLayoutEffect(() => {
    if (last === undefined) {
      return;
    }
    const since = seen.current;
    // Less than before when the newest were let go while older ones were read.
    seen.current = Math.max(since, last.seq);
    if (last.seq <= since) {
      return;
    }
    for (const { seq, userId } of view.messages.slice(-(last.seq - since))) {
      if (userId !== selfId && seq > since) {
        setLine((before) => nextUnreadDivider(before, { kind: "message", seq, attended, readSeq }));
      }
    }
  }, [last, view.messages, selfId, attended, readSeq]);
  return line;
}
