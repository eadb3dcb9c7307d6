import type { Message, TimelineView } from "@kodama/client";
import { useEffect, useRef, useState } from "react";
import { isHiddenByBlock, useChat, useChatState } from "../../chat/context";
import { usePlainText, useSummary } from "../../content/useSummary";

/** After a burst, only this many of the latest messages are announced. */
const MAX_ANNOUNCEMENTS = 5;

/**
 * Announces each incoming message from other users to screen readers. The message list itself is
 * not a live region, because scrolling adds and removes its rows. A streamed answer is announced
 * once, when it is complete.
 */
export function Announcer({
  roomId,
  rootSeq,
  view,
}: {
  /** The room whose ephemeral bot responses are also announced. */
  readonly roomId?: string;
  /** The thread that the view shows, if any. */
  readonly rootSeq?: number;
  readonly view: TimelineView;
}) {
  const { client, store } = useChat();
  const announcements = useChatState((state) => state.commandResponses.get(roomId ?? ""));
  const [spoken, setSpoken] = useState<readonly Message[]>([]);
  /** The latest `seq` that was initially loaded or announced. Null until the room has loaded. */
  const received = useRef<number | null>(null);
  /** The `seq` of each answer that was still being written at the last update. */
  const unfinished = useRef<readonly number[]>([]);
  const { status, messages, hasAfter } = view;
  useEffect(() => {
    const last = messages.at(-1)?.seq ?? 0;
    const before = received.current;
    if (status !== "ready" || hasAfter) {
      return;
    }
    received.current = Math.max(before ?? 0, last);
    const fresh = messages.filter(
      ({ seq, userId, messageType, streaming }) =>
        (seq > (before ?? last) || unfinished.current.includes(seq)) &&
        !streaming &&
        userId !== client.userId &&
        !isHiddenByBlock(store.getState(), { userId, messageType }),
    );
    unfinished.current = messages.filter(({ streaming }) => streaming).map(({ seq }) => seq);
    if (fresh.length > 0) {
      setSpoken((known) => [...known, ...fresh].slice(-MAX_ANNOUNCEMENTS));
    }
  }, [status, messages, hasAfter, client, store]);

  return (
    <div aria-live="polite" aria-relevant="additions" className="sr-only">
      {spoken.map((message) => (
        <SpokenMessage key={message.seq} message={message} />
      ))}
      {announcements
        ?.filter(({ threadSeq }) => threadSeq === rootSeq)
        .map(({ number, text }) => (
          <SpokenText key={`${number} ${text}`} text={text} />
        ))}
    </div>
  );
}

function SpokenMessage({ message }: { readonly message: Message }) {
  const name = useChatState(({ users }) => users.get(message.userId)?.displayName ?? "");
  return <p>{`${name}: ${useSummary(message)}`}</p>;
}

function SpokenText({ text }: { readonly text: string }) {
  return <p>{usePlainText(text)}</p>;
}
