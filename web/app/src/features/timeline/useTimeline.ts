import {
  isInRoom,
  type Message,
  type Room,
  type Timeline,
  type TimelineView,
} from "@kodama/client";
import { useLayoutEffect, useMemo, useState, useSyncExternalStore } from "react";
import { useChat, useChatState } from "../../chat/context";

const LOADING: TimelineView = {
  status: "loading",
  messages: [],
  pending: [],
  hasBefore: false,
  loadingBefore: false,
  hasAfter: false,
  loadingAfter: false,
};

const noop = {
  subscribe: () => () => undefined,
  get: () => LOADING,
};

/** Fewer deleted messages at the beginning of a room are told of: people deleted them. */
const EXPIRED = 3;

/** Without what only threads show, and what has expired while the room was open. */
function inRoom(view: TimelineView): TimelineView {
  const { messages, pending, hasBefore } = view;
  const expired = hasBefore ? 0 : countLeadingDeleted(messages);
  if (expired < EXPIRED && messages.every(isInRoom) && pending.every(isInRoom)) {
    return view;
  }
  return {
    ...view,
    messages: messages.slice(expired < EXPIRED ? 0 : expired).filter(isInRoom),
    pending: pending.filter(isInRoom),
  };
}

/** Counts the leading deleted messages. One that still has replies stays, because it links to them. */
function countLeadingDeleted(messages: readonly Message[]): number {
  const first = messages.findIndex(
    (message) => message.messageType !== "deleted" || message.replies?.count,
  );
  return first < 0 ? messages.length : first;
}

/** Where a room opens: another place is another list. */
function openingKeyOf({ readSeq, lastSeq }: Pick<Room, "readSeq" | "lastSeq">): string {
  return `${readSeq}/${lastSeq}`;
}

/**
 * One room's messages, open as long as the component is on the page. Until the server has answered they
 * are those of the last visit, if there are any. Where more has come in since, the room opens anew, at
 * what is unread: `opening` is another then.
 */
export function useTimeline(
  room: Room,
  /** The message at which it opens. */
  targetSeq?: number,
): {
  readonly timeline: Timeline | null;
  readonly view: TimelineView;
  readonly opening: string;
} {
  const chat = useChat();
  const { roomId } = room;
  const snapshot = useChatState((state) => state.snapshot);
  const [stored] = useState(() =>
    snapshot?.conversation?.roomId === roomId ? snapshot.conversation : null,
  );
  const [opened, setOpened] = useState({ snapshot, at: openingKeyOf(room) });
  if (opened.snapshot !== snapshot) {
    setOpened({ snapshot, at: openingKeyOf(room) });
  }
  const opening = opened.at;

  const [started, setStarted] = useState<{ timeline: Timeline; opening: string } | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: it begins where the room is opened
  useLayoutEffect(() => {
    const timeline = chat.timelines.open(roomId, targetSeq);
    setStarted({ timeline, opening });
    return () => {
      setStarted(null);
      timeline.close();
    };
  }, [chat, roomId, opening]);
  // A list takes its place by the first messages that it gets: never those of the opening before.
  const timeline = started?.opening === opening ? started.timeline : null;
  const source = timeline ?? noop;
  const live = useSyncExternalStore(source.subscribe, source.get);

  const asksForRooms = useChatState((state) => state.roomsStatus === "loading");
  // Where the rooms could not be read, messages that could be are still shown.
  const waits = snapshot !== null && (asksForRooms || (stored !== null && live.status !== "ready"));
  const isAnswered = !waits && live.status !== "loading";
  const view = useMemo((): TimelineView => {
    if (isAnswered) {
      return inRoom(live);
    }
    const { pending } = live;
    const lastSeq = stored?.messages.at(-1)?.seq;
    return stored && lastSeq && opening === openingKeyOf({ readSeq: lastSeq, lastSeq })
      ? inRoom({ ...LOADING, status: "ready", messages: stored.messages, hasBefore: true, pending })
      : inRoom({ ...LOADING, pending });
  }, [isAnswered, live, stored, opening]);
  return { timeline, view, opening };
}
