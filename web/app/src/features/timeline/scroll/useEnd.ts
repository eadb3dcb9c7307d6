import type { TimelineView } from "@kodama/client";
import { type RefObject, useCallback, useEffect, useLayoutEffect, useRef } from "react";
import type { ScrollState } from "./useVirtualRows";

/** Puts the list right when a keyboard that opens or a composer that grows takes height away. */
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

/** Goes to the end of the room, even if that has to be loaded first. */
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

/** Who sends something, or has a program answer, wants to see that, wherever they were reading. */
export function useScrollOnSend(newest: string | number | undefined, toLatest: () => void): void {
  const followed = useRef(newest);
  useLayoutEffect(() => {
    if (newest !== undefined && newest !== followed.current) {
      followed.current = newest;
      toLatest();
    }
  }, [newest, toLatest]);
}
