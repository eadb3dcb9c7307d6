import { type RefObject, useEffect } from "react";

/** How long the wheel has to rest until the mouse points at something again. */
const SCROLL_IDLE_MS = 100;

/**
 * Hears of each scroll of an element, before anybody else does. (React's own events take several times as
 * long.) While the wheel turns a `pane` before what is in it takes the mouse's events, so that nothing lights up under the
 * mouse that is gone with the next frame.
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
      // A wide table may be moved to the side.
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
