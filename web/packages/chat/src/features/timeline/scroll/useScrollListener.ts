import { type RefObject, useEffect } from "react";

/** How long the wheel must be idle before hover effects resume. */
const SCROLL_IDLE_MS = 100;

/**
 * Listens to an element's scroll events in the capture phase, which is several times faster than
 * React's events. During wheel scrolling, the `pane` overlay intercepts pointer events so that
 * passing rows do not flash their hover state.
 */
export function useScrollListener(
  scroller: RefObject<HTMLElement | null>,
  pane: RefObject<HTMLElement | null>,
  onScroll: () => void,
): void {
  useEffect(() => {
    const element = scroller.current;
    element?.addEventListener("scroll", onScroll, LISTENER_OPTIONS);
    return () => element?.removeEventListener("scroll", onScroll, LISTENER_OPTIONS);
  }, [scroller, onScroll]);
  useEffect(() => {
    const element = scroller.current;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const take = (events: "auto" | "none") => {
      if (pane.current) {
        pane.current.style.pointerEvents = events;
      }
    };
    const turned = ({ deltaX, deltaY }: WheelEvent) => {
      // Horizontal scrolling must still reach wide tables.
      if (Math.abs(deltaY) > Math.abs(deltaX)) {
        take("auto");
        clearTimeout(timer);
        timer = setTimeout(take, SCROLL_IDLE_MS, "none");
      }
    };
    element?.addEventListener("wheel", turned, LISTENER_OPTIONS);
    return () => {
      clearTimeout(timer);
      element?.removeEventListener("wheel", turned, LISTENER_OPTIONS);
    };
  }, [scroller, pane]);
}

const LISTENER_OPTIONS = { capture: true, passive: true };
