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

/**
 * At least this many leading deleted messages are treated as expired and hidden. Fewer are shown as
 * deleted by users.
 */
const EXPIRED = 3;

/** Removes thread-only replies, and messages that expired while the room was open. */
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

/** Returns a key for the position at which a room opens. A new key creates a new list. */
function openingKeyOf({ readSeq, lastSeq }: Pick<Room, "readSeq" | "lastSeq">): string {
  return `${readSeq}/${lastSeq}`;
}

/**
 * Opens a room's timeline while the component is mounted. Until the server responds, it shows the
 * messages cached from the last visit, if any. If newer messages exist, the room reopens at the
 * first unread one and `opening` changes.
 */
export function useTimeline(
  room: Room,
  /** The message to open at. */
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
  // A list positions itself by the first messages it receives, so it must never get those of the
  // previous opening.
  const timeline = started?.opening === opening ? started.timeline : null;
  const source = timeline ?? noop;
  const live = useSyncExternalStore(source.subscribe, source.get);

  const asksForRooms = useChatState((state) => state.roomsStatus === "loading");
  // If the room list fails to load, messages that did load are still shown.
  const waits = snapshot !== null && (asksForRooms || (stored !== null && live.status !== "ready"));
  const isAnswered = !waits && live.status !== "loading";
  const view = useMemo((): TimelineView => {
    if (isAnswered) {
      return inRoom(live);
    }
    // A message that arrived before its acknowledgement is in both the cache and the outbox.
    const pending = live.pending.filter(
      ({ clientId }) => !stored?.messages.some((message) => message.clientId === clientId),
    );
    const lastSeq = stored?.messages.at(-1)?.seq;
    return stored && lastSeq && opening === openingKeyOf({ readSeq: lastSeq, lastSeq })
      ? inRoom({ ...LOADING, status: "ready", messages: stored.messages, hasBefore: true, pending })
      : inRoom({ ...LOADING, pending });
  }, [isAnswered, live, stored, opening]);
  return { timeline, view, opening };
}
