import type { Room, TimelineView } from "@kodama/client";
import { HiddenContext } from "@kodama/ui/browser";
import { useContext, useLayoutEffect, useRef, useState } from "react";
import { nextUnreadDivider, type UnreadDividerState } from "./unreadDivider";

/**
 * Returns the position of the unread divider, if there is one, and a function that moves it before a
 * message, or by default to the read marker.
 */
export function useUnreadDivider(
  room: Room,
  view: TimelineView,
  attended: boolean,
  selfId: string,
): readonly [UnreadDividerState, (since?: number) => void] {
  const { readSeq, unread } = room;
  const opened = () => nextUnreadDivider(null, { kind: "opened", readSeq, unread });
  const [line, setLine] = useState<UnreadDividerState>(opened);
  const [readBefore, setReadBefore] = useState(readSeq);
  if (readBefore !== readSeq) {
    setReadBefore(readSeq);
    if (readSeq < readBefore) {
      // The user marked a message as unread.
      setLine(opened);
    }
  }
  // A hidden room always has the divider with which it would open.
  const isHidden = useContext(HiddenContext);
  const [wasHidden, setWasHidden] = useState(isHidden);
  if (wasHidden !== isHidden) {
    setWasHidden(isHidden);
  }
  const fresh = isHidden || wasHidden ? opened() : line;
  if (fresh?.since !== line?.since || fresh?.count !== line?.count) {
    setLine(fresh);
  }
  // Messages that existed when the room opened are not new when they load.
  const seen = useRef(room.lastSeq);
  if (wasHidden) {
    seen.current = Math.max(seen.current, room.lastSeq);
  }
  const last = view.messages.at(-1);
  useLayoutEffect(() => {
    if (last === undefined) {
      return;
    }
    const since = seen.current;
    // `last.seq` decreases when the newest messages are evicted while the user reads older ones.
    seen.current = Math.max(since, last.seq);
    if (last.seq <= since || isHidden) {
      return;
    }
    for (const { seq, userId } of view.messages.slice(-(last.seq - since))) {
      if (userId !== selfId && seq > since) {
        setLine((before) => nextUnreadDivider(before, { kind: "message", seq, attended, readSeq }));
      }
    }
  }, [last, view.messages, selfId, attended, readSeq, isHidden]);
  const move = (since?: number) => {
    const later = view.messages.filter(
      ({ seq, userId }) => since && seq >= since && userId !== selfId,
    );
    setLine(since ? { since, count: later.length } : opened);
  };
  return [room.role === null ? null : line, move];
}
