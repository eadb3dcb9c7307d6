import {
  isInRoom,
  type Message,
  type Room,
  type Timeline,
  type TimelineView,
} from "@kodama/client";
import { HiddenContext } from "@kodama/ui/browser";
import { useContext, useLayoutEffect, useMemo, useState, useSyncExternalStore } from "react";
import { useChat, useChatState } from "../../chat/context";
import { usePreviewPosition } from "../../chat/usePreviewPosition";
import { canResume } from "./canResume";
import type { ExpiredRoot } from "./rows";

/** A timeline without its thread-only replies. */
export interface RoomView extends TimelineView {
  readonly expiredRoots?: readonly ExpiredRoot[];
}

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
function inRoom(view: TimelineView, inlinesReplies: boolean): RoomView {
  const isShown = inlinesReplies ? () => true : isInRoom;
  const { messages, pending, hasBefore } = view;
  const expired = hasBefore ? 0 : countLeadingDeleted(messages);
  if (expired < EXPIRED && messages.every(isShown) && pending.every(isShown)) {
    return view;
  }
  const shown = messages.slice(expired < EXPIRED ? 0 : expired).filter(isShown);
  const expiredRoots = inlinesReplies ? [] : findExpiredRoots(view, shown.at(-1)?.seq ?? 0);
  return {
    ...view,
    messages: shown,
    pending: pending.filter(isShown),
    ...(expiredRoots.length > 0 && { expiredRoots }),
  };
}

function findExpiredRoots(
  { messages, hasBefore, expiredSeq = 0 }: TimelineView,
  lastShown: number,
): readonly ExpiredRoot[] {
  const firstKept = hasBefore ? expiredSeq + 1 : (messages[0]?.seq ?? 0);
  const roots = new Map<number, ExpiredRoot>();
  for (const { seq, threadSeq: rootSeq, messageType, timestamp } of messages) {
    if (rootSeq && rootSeq < firstKept && messageType !== "deleted" && !roots.has(rootSeq)) {
      roots.set(rootSeq, {
        kind: "expiredRoot",
        rootSeq,
        afterSeq: Math.min(seq - 1, lastShown),
        timestamp,
      });
    }
  }
  return [...roots.values()];
}

/** Counts the leading deleted messages. One that still has replies stays, because it links to them. */
function countLeadingDeleted(messages: readonly Message[]): number {
  const first = messages.findIndex(
    (message) => message.messageType !== "deleted" || message.replies?.count,
  );
  return first < 0 ? messages.length : first;
}

/** Removes the messages after `lastSeq`. The view counts as loading if none remain. */
function upTo(view: TimelineView, lastSeq: number): TimelineView {
  const messages = view.messages.filter(({ seq }) => seq <= lastSeq);
  if (messages.length === 0) {
    return { ...LOADING, pending: view.pending };
  }
  return messages.length < view.messages.length ? { ...view, messages, hasAfter: false } : view;
}

/**
 * Returns the room's `lastSeq` when it was opened, and a key for that opening. The key changes if the
 * server's room list replaces the stored one and has other positions for this room.
 */
function useOpening({ readSeq, lastSeq }: Room, isStored: boolean) {
  const current = { key: `${readSeq}/${lastSeq}`, readSeq, lastSeq, isStored };
  const [opened, setOpened] = useState(current);
  if (opened.isStored && !isStored) {
    const isSame = opened.readSeq === readSeq && opened.lastSeq === lastSeq;
    setOpened(isSame ? { ...opened, isStored } : current);
  } else if (isStored && opened.readSeq !== readSeq) {
    setOpened({ ...opened, readSeq }); // Reading the stored messages does not reopen the room.
  }
  return opened;
}

/**
 * Opens a room's timeline while the component is mounted. A retained room has its messages before
 * the first paint. If the stored room list turns out to be outdated, the room reopens at the first
 * unread message and `opening` changes. So does a hidden room that is shown at a position that it
 * has not loaded.
 */
export function useTimeline(
  room: Room,
  /** The message to open at. */
  targetSeq?: number,
): {
  readonly timeline: Timeline | null;
  readonly view: RoomView;
  readonly opening: string;
} {
  const chat = useChat();
  const { roomId } = room;
  const isStored = useChatState((state) => state.storedRooms.has(roomId));
  const { key, lastSeq } = useOpening(room, isStored);
  const [restarts, setRestarts] = useState(0);
  const opening = `${key}/${restarts}`;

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
  usePreviewPosition(timeline);
  const source = timeline ?? noop;
  const live = useSyncExternalStore(source.subscribe, source.get);

  const isHidden = useContext(HiddenContext);
  const [wasHidden, setWasHidden] = useState(isHidden);
  if (wasHidden !== isHidden) {
    setWasHidden(isHidden);
    if (!isHidden && !canResume(live, room, targetSeq)) {
      setRestarts(restarts + 1);
    }
  }

  // Newer messages wait for the room list, which decides where the room opens.
  const waits = useChatState((state) => state.roomsStatus !== "failed") && isStored;
  const view = useMemo(
    () => inRoom(waits ? upTo(live, lastSeq) : live, chat.inlinesReplies),
    [chat, waits, live, lastSeq],
  );
  return { timeline, view, opening };
}
