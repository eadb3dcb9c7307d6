import type { TimelineView } from "@kodama/client";
import { type RefObject, useCallback, useEffect, useLayoutEffect, useRef } from "react";
import type { Standing } from "./useVirtualRows";

/** Puts the list right when a keyboard that opens or a composer that grows takes height away. */
export function useStay(scroller: RefObject<HTMLDivElement | null>, standing: Standing): void {
  useEffect(() => {
    const element = scroller.current;
    if (!element) {
      return;
    }
    const observer = new ResizeObserver(() => {
      const list = standing.list();
      if (list) {
        standing.keeper.keep(list);
      }
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, [scroller, standing]);
}

/** Goes to the end of the room, even if that has to be loaded first. */
export function useToLatest(
  { hasAfter }: TimelineView,
  standing: Standing,
  onLoadNewest: () => void,
): () => void {
  const going = useRef(false);
  const go = useCallback(() => {
    const list = standing.list();
    if (list) {
      standing.keeper.toEnd(list);
    }
  }, [standing]);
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
export function useFollow(newest: string | number | undefined, toLatest: () => void): void {
  const followed = useRef(newest);
  useLayoutEffect(() => {
    if (newest !== undefined && newest !== followed.current) {
      followed.current = newest;
      toLatest();
    }
  }, [newest, toLatest]);
}
