import type { Room, TimelineView } from "@kodama/client";
import { useCallback, useLayoutEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { createStore, type StoreApi } from "zustand/vanilla";
import { useChat, useChatState } from "../../../chat/context";
import { recordViewpoint } from "../../../chat/store/viewpoints";
import { ReadProgress } from "./readProgress";
import { newestInView, type ScrollPosition, shouldLoadAfter, shouldLoadBefore } from "./scroll";
import type { ScrollState } from "./useVirtualRows";

/** During scrolling, the store and the read marker are updated at this interval. */
const CHECK_DELAY_MS = 80;

/**
 * The visible part of the list. It changes during scrolling, so it is a store that re-renders only
 * its subscribers.
 */
export interface InView {
  readonly atEnd: boolean;
  /** The newest visible message, or 0 if there is none. */
  readonly newest: number;
  /** See `Progress`. */
  readonly skipsUnread: boolean;
  readonly isReading: boolean;
}

interface InViewOptions {
  readonly room: Room;
  readonly view: TimelineView;
  readonly scrollState: ScrollState;
  /** Whether the list is shown and has reached its initial position. */
  readonly opened: boolean;
  /** Whether the page is in the foreground. */
  readonly attended: boolean;
  /** See `useMayRead`. */
  readonly mayRead: boolean;
  readonly onLoadBefore: () => void;
  readonly onLoadAfter: () => void;
  readonly onView: (seq: number) => void;
  readonly onRead: (seq: number) => void;
  /** Called with the unseen message at which the list has stopped following its end. */
  readonly onStop: (seq: number) => void;
}

/**
 * Checks the viewport whenever it may have changed. Prefetches the next page, reports the newest
 * visible message, and marks the messages that the user has seen as read.
 */
export function useInView(options: InViewOptions): {
  readonly inView: StoreApi<InView>;
  /** Call on every scroll event. */
  readonly scheduleCheck: () => void;
} {
  const { room, view, scrollState, opened, attended, mayRead } = options;
  const chat = useChat();
  const { anchor } = scrollState;
  const [inView] = useState(() =>
    createStore<InView>(() => ({ atEnd: true, newest: 0, skipsUnread: false, isReading: false })),
  );
  const selfId = useChatState((state) => state.self.userId);
  const progress = useRef(new ReadProgress());
  const openedAt = useRef<number>(undefined);
  const stoppedAt = useRef<number>(undefined);
  useLayoutEffect(() => {
    if (!opened) {
      // The next visit starts afresh.
      progress.current = new ReadProgress();
      openedAt.current = undefined;
      stoppedAt.current = undefined;
    }
  }, [opened]);

  /** The unread divider is about to be inserted there, which can push rows off the screen. */
  const newStop = () => (anchor.stoppedAt === stoppedAt.current ? undefined : anchor.stoppedAt);

  /** Records the messages on screen. Returns undefined if there are none. */
  const record = () => {
    const list = opened && !newStop() ? scrollState.list() : null;
    const newest = list?.viewport ? newestInView(list.rows, list) : null;
    if (!list || newest === null) {
      return undefined;
    }
    const { rows, offset } = list;
    const oldest = rows.find((row) => row.seq && row.end > offset)?.seq ?? newest;
    // The unread divider will have moved when the room reopens, which shifts the rows at the edges.
    const middle = rows.find((row) => row.seq && row.end > offset + list.viewport / 2);
    const { seq, start } = middle ?? rows.findLast((row) => row.seq) ?? {};
    recordViewpoint(chat, room.roomId, {
      seq: seq ?? newest,
      top: (start ?? offset) - offset,
      newest,
      isAtEnd: anchor.atEnd,
      readSeq: room.readSeq,
    });
    anchor.pass(attended ? newest : room.readSeq);
    const jump = anchor.jumps;
    return {
      newest,
      ...progress.current.update({ view, marker: room, selfId, oldest, newest, jump, attended }),
    };
  };

  const prefetch = (list: ScrollPosition) => {
    if (view.hasBefore && !view.loadingBefore && shouldLoadBefore(list, openedAt.current)) {
      openedAt.current = Number.POSITIVE_INFINITY;
      options.onLoadBefore();
    }
    if (view.hasAfter && !view.loadingAfter && shouldLoadAfter(list)) {
      options.onLoadAfter();
    }
  };

  const check = (): void => {
    const list = opened && scrollState.list();
    if (!list) {
      return;
    }
    const stop = newStop();
    if (stop) {
      flushSync(() => options.onStop(stop));
      requestAnimationFrame(() => {
        stoppedAt.current = stop;
        latest.current.check();
      });
      return;
    }
    if (anchor.stoppedAt && attended) {
      anchor.arrived(list); // Once measured, the new messages may fit after all.
    }
    openedAt.current ??= list.offset;
    const seen = record();
    const before = inView.getState();
    const { newest, skipsUnread, isReading } = seen ?? before;
    const next = { atEnd: anchor.atEnd, newest, skipsUnread, isReading };
    if (JSON.stringify(next) !== JSON.stringify(before)) {
      inView.setState(next);
    }
    if (view.error === undefined) {
      prefetch(list);
    }
    if (seen) {
      options.onView(newest);
      if (seen.readSeq > room.readSeq && attended && mayRead && room.role !== null) {
        options.onRead(seen.readSeq);
      }
    }
  };

  const latest = useRef({ record, check });
  useLayoutEffect(() => {
    latest.current = { record, check };
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: these can change the result without scrolling
  useLayoutEffect(() => {
    const frame = requestAnimationFrame(() => latest.current.check());
    return () => cancelAnimationFrame(frame);
  }, [opened, attended, mayRead, view, room.readSeq, room.unread, room.role]);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  // Only a painted frame counts as seen. After unmounting there is no list, so nothing is recorded.
  const scheduleCheck = useCallback(() => {
    requestAnimationFrame(() => latest.current.record());
    timer.current ??= setTimeout(() => {
      timer.current = undefined;
      requestAnimationFrame(() => latest.current.check());
    }, CHECK_DELAY_MS);
  }, []);
  return { inView, scheduleCheck };
}
