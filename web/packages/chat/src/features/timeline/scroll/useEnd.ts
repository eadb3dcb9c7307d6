import type { TimelineView } from "@kodama/client";
import { type RefObject, useCallback, useEffect, useLayoutEffect, useRef } from "react";
import type { ScrollState } from "./useVirtualRows";

/**
 * Restores the scroll position when the on-screen keyboard or a growing composer shrinks the list.
 */
export function useAnchorOnResize(
  scroller: RefObject<HTMLDivElement | null>,
  scrollState: ScrollState,
): void {
  useEffect(() => {
    const element = scroller.current;
    if (!element) {
      return;
    }
    const observer = new ResizeObserver(() => {
      const list = scrollState.list();
      if (list) {
        scrollState.anchor.restore(list);
      }
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, [scroller, scrollState]);
}

/**
 * Whether the list can follow its end. After a long disconnect, that holds until the first missed
 * messages are loaded, so that the list then moves to them.
 */
export function useIsWhole({ messages, hasAfter }: TimelineView): boolean {
  const lastSeq = messages.at(-1)?.seq ?? 0;
  const wholeSeq = useRef<number>(undefined);
  if (!hasAfter) {
    wholeSeq.current = lastSeq;
  }
  return wholeSeq.current === lastSeq;
}

/** Scrolls to the end of the room, loading it first if necessary. */
export function useScrollToLatest(
  { hasAfter }: TimelineView,
  scrollState: ScrollState,
  onLoadNewest: () => void,
): () => void {
  const going = useRef(false);
  const go = useCallback(() => {
    const list = scrollState.list();
    if (list) {
      scrollState.anchor.toEnd(list);
    }
  }, [scrollState]);
  useLayoutEffect(() => {
    if (going.current && !hasAfter) {
      going.current = false;
      go();
    }
  }, [hasAfter, go]);
  return useCallback(() => {
    if (hasAfter) {
      going.current = true;
      onLoadNewest();
    } else {
      go();
    }
  }, [hasAfter, go, onLoadNewest]);
}

/** Scrolls to the end when the user sends a message or receives a command response. */
export function useScrollOnSend(newest: string | number | undefined, toLatest: () => void): void {
  const followed = useRef(newest);
  useLayoutEffect(() => {
    if (newest !== undefined && newest !== followed.current) {
      followed.current = newest;
      toLatest();
    }
  }, [newest, toLatest]);
}
