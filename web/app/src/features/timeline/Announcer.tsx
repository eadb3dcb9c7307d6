import type { Message, TimelineView } from "@kodama/client";
import { useEffect, useRef, useState } from "react";
import { useChat, useChatState } from "../../chat/context";
import { plainText } from "../../markdown/parse";

/** Who comes back to a screen reader after a burst wants to hear its end. */
const MAX_ANNOUNCEMENTS = 5;

/**
 * Tells a screen reader of messages of others as they come in, each by itself. (The list itself is silent:
 * rows come and go there as it is scrolled.)
 */
export function Announcer({
  roomId,
  view,
}: {
  /** Where programs may answer this person alone. */
  readonly roomId?: string;
  readonly view: TimelineView;
}) {
  const { client } = useChat();
  const users = useChatState((state) => state.users);
  const announcements = useChatState((state) => state.commandResponses.get(roomId ?? ""));
  const [spoken, setSpoken] = useState<readonly Message[]>([]);
  /** The newest that was there or has been told; null until the room is loaded. */
  const received = useRef<number | null>(null);
  const { status, messages, hasAfter } = view;
  useEffect(() => {
    const last = messages.at(-1)?.seq ?? 0;
    const before = received.current;
    if (status !== "ready" || hasAfter) {
      return;
    }
    received.current = Math.max(before ?? 0, last);
    if (before !== null && last > before) {
      const fresh = messages
        .slice(-MAX_ANNOUNCEMENTS)
        .filter(({ seq, userId }) => seq > before && userId !== client.userId);
      setSpoken((known) => [...known, ...fresh].slice(-MAX_ANNOUNCEMENTS));
    }
  }, [status, messages, hasAfter, client]);
  return (
    <div aria-live="polite" aria-relevant="additions" className="sr-only">
      {spoken.map(({ seq, userId, content, mentions }) => (
        <p
          key={seq}
        >{`${users.get(userId)?.displayName ?? ""}: ${plainText(content, mentions, users)}`}</p>
      ))}
      {announcements?.map(({ number, text }) => (
        <p key={number}>{plainText(text)}</p>
      ))}
    </div>
  );
}
