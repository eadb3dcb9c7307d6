import type { Room, TimelineView } from "@kodama/client";
import { useCallback, useEffect, useRef, useState } from "react";
import { createStore, type StoreApi } from "zustand/vanilla";
import { useChatState } from "../../../chat/context";
import { ReadProgress } from "./readProgress";
import { newestInView, shouldLoadAfter, shouldLoadBefore } from "./scroll";
import type { ScrollState } from "./useVirtualRows";

/** The delay before checking the viewport. Messages that scroll past faster are not read. */
const CHECK_DELAY_MS = 80;

/**
 * The visible part of the list. It changes during scrolling, so it is a store that re-renders only
 * its subscribers.
 */
export interface InView {
  readonly atEnd: boolean;
  /** The newest visible message, or 0 if there is none. */
  readonly newest: number;
  /** Whether the list has jumped past unread messages. */
  readonly skipsUnread: boolean;
}

interface InViewOptions {
  readonly room: Room;
  readonly view: TimelineView;
  readonly scrollState: ScrollState;
  /** Whether the list has reached its initial position. */
  readonly opened: boolean;
  /** Whether the page is in the foreground. */
  readonly attended: boolean;
  readonly onLoadBefore: () => void;
  readonly onLoadAfter: () => void;
  readonly onView: (seq: number) => void;
  readonly onRead: (seq: number) => void;
}

/**
 * Checks the viewport whenever it may have changed. Prefetches the next page, reports the newest
 * visible message, and marks it as read if the user is attending and has skipped nothing.
 */
export function useInView(options: InViewOptions): {
  readonly inView: StoreApi<InView>;
  /** Call on every scroll event. */
  readonly scheduleCheck: () => void;
} {
  const { room, view, scrollState, opened, attended } = options;
  const { onLoadBefore, onLoadAfter, onView, onRead } = options;
  const [inView] = useState(() =>
    createStore<InView>(() => ({ atEnd: true, newest: 0, skipsUnread: false })),
  );
  const { readSeq, unread, role } = room;
  const selfId = useChatState((state) => state.self.userId);
  const [progress] = useState(() => new ReadProgress());
  const checkedJump = useRef(0);
  const openedAt = useRef<number>(undefined);
  const check = useCallback(() => {
    if (!opened) {
      return;
    }
    const { atEnd, jumps: jump } = scrollState.anchor;
    // After a jump, the last scroll event can still have the old position.
    const list = (jump !== checkedJump.current && scrollState.list()) || scrollState.lastSeen();
    if (Math.abs(list.offset - scrollState.lastSeen().offset) < 1) {
      checkedJump.current = jump;
    }
    openedAt.current ??= list.offset;
    const seq = newestInView(list.rows, list);
    const before = inView.getState();
    const newest = seq ?? before.newest;
    const oldest = list.rows.find((row) => row.seq && row.end > list.offset)?.seq ?? newest;
    const skipsUnread =
      seq === null
        ? before.skipsUnread
        : progress.skipsUnread({
            view,
            marker: { readSeq, unread },
            selfId,
            oldest,
            jump,
            attended,
          });
    if (atEnd !== before.atEnd || newest !== before.newest || skipsUnread !== before.skipsUnread) {
      inView.setState({ atEnd, newest, skipsUnread });
    }
    if (view.error === undefined) {
      if (view.hasBefore && !view.loadingBefore && shouldLoadBefore(list, openedAt.current)) {
        openedAt.current = Number.POSITIVE_INFINITY;
        onLoadBefore();
      }
      if (view.hasAfter && !view.loadingAfter && shouldLoadAfter(list)) {
        onLoadAfter();
      }
    }
    if (seq !== null) {
      onView(seq);
      if (seq > readSeq && attended && !skipsUnread && role !== null) {
        onRead(seq);
      }
    }
  }, [
    opened,
    attended,
    view,
    readSeq,
    unread,
    role,
    selfId,
    progress,
    scrollState,
    inView,
    onLoadBefore,
    onLoadAfter,
    onView,
    onRead,
  ]);
  const latest = useRef(check);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const scheduleCheck = useCallback(() => {
    timer.current ??= setTimeout(() => {
      timer.current = undefined;
      latest.current();
    }, CHECK_DELAY_MS);
  }, []);
  useEffect(() => {
    latest.current = check;
    const frame = requestAnimationFrame(check);
    return () => cancelAnimationFrame(frame);
  }, [check]);
  useEffect(
    () => () => {
      clearTimeout(timer.current);
      timer.current = undefined;
    },
    [],
  );
  return { inView, scheduleCheck };
}
