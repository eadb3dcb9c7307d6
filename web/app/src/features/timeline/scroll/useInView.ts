import type { Room, TimelineView } from "@kodama/client";
import { useCallback, useEffect, useRef, useState } from "react";
import { createStore, type StoreApi } from "zustand/vanilla";
import { newestInView, shouldLoadAfter, shouldLoadBefore } from "./scroll";
import type { ScrollState } from "./useVirtualRows";

/** Nobody reads in a frame what passes by. */
const CHECK_DELAY_MS = 80;

/** What is on the screen. It changes as somebody scrolls, so only who shows it hears of it. */
export interface InView {
  readonly atEnd: boolean;
  /** The newest message; 0 while there is none. */
  readonly newest: number;
}

interface InViewOptions {
  readonly room: Room;
  readonly view: TimelineView;
  readonly scrollState: ScrollState;
  /** Whether the list stands where it opens. */
  readonly opened: boolean;
  /** Whether the window is the one in use. */
  readonly attended: boolean;
  readonly onLoadBefore: () => void;
  readonly onLoadAfter: () => void;
  readonly onView: (seq: number) => void;
  readonly onRead: (seq: number) => void;
}

/**
 * Looks at what is on the screen, whenever that may have changed: loads the next page in time, tells which
 * message is the newest in view, and that it is read when it stands in a focused window.
 */
export function useInView(options: InViewOptions): {
  readonly inView: StoreApi<InView>;
  /** To be called when the list was scrolled. */
  readonly scheduleCheck: () => void;
} {
  const { room, view, scrollState, opened, attended } = options;
  const { onLoadBefore, onLoadAfter, onView, onRead } = options;
  const [inView] = useState(() => createStore<InView>(() => ({ atEnd: true, newest: 0 })));
  const { readSeq } = room;
  const check = useCallback(() => {
    if (!opened) {
      return;
    }
    const list = scrollState.lastSeen();
    const { atEnd } = scrollState.anchor;
    const seq = newestInView(list.rows, list);
    const before = inView.getState();
    const newest = seq ?? before.newest;
    if (atEnd !== before.atEnd || newest !== before.newest) {
      inView.setState({ atEnd, newest });
    }
    if (view.error === undefined) {
      if (view.hasBefore && !view.loadingBefore && shouldLoadBefore(list)) {
        onLoadBefore();
      }
      if (view.hasAfter && !view.loadingAfter && shouldLoadAfter(list)) {
        onLoadAfter();
      }
    }
    if (seq !== null) {
      onView(seq);
      if (seq > readSeq && attended) {
        onRead(seq);
      }
    }
  }, [
    opened,
    attended,
    view,
    readSeq,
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
