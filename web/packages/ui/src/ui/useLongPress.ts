import { useLayoutEffect } from "react";

const LONG_PRESS_MS = 450;
/** A touch that moves more than this many pixels is a scroll. */
const MOVE_TOLERANCE = 8;

/** Calls back when a target that `find` recognizes is long-pressed. Both functions must be stable. */
export function useLongPress<T extends object>(
  find: (target: EventTarget | null) => T | null | undefined,
  onLongPress: (held: T) => void,
): void {
  useLayoutEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let from = { x: 0, y: 0 };
    let isHeld = false;
    const end = () => clearTimeout(timer);
    const begin = (event: PointerEvent) => {
      end();
      isHeld = false;
      const held = event.pointerType === "touch" ? find(event.target) : null;
      from = { x: event.clientX, y: event.clientY };
      if (held) {
        timer = setTimeout(() => {
          isHeld = true;
          onLongPress(held);
        }, LONG_PRESS_MS);
      }
    };
    const move = ({ clientX, clientY }: PointerEvent) => {
      if (Math.hypot(clientX - from.x, clientY - from.y) > MOVE_TOLERANCE) {
        end();
      }
    };
    // Suppresses the following click, which would land outside the opened sheet.
    const release = (event: TouchEvent) => {
      if (isHeld && event.cancelable) {
        event.preventDefault();
      }
    };
    // Suppresses the browser's long-press context menu.
    const menu = (event: Event) => {
      const isTouch = event instanceof PointerEvent && event.pointerType === "touch";
      if (isTouch && find(event.target)) {
        event.preventDefault();
      }
    };
    document.addEventListener("pointerdown", begin);
    document.addEventListener("pointermove", move);
    document.addEventListener("pointerup", end);
    document.addEventListener("pointercancel", end);
    document.addEventListener("touchend", release, { passive: false });
    document.addEventListener("contextmenu", menu);
    return () => {
      end();
      document.removeEventListener("pointerdown", begin);
      document.removeEventListener("pointermove", move);
      document.removeEventListener("pointerup", end);
      document.removeEventListener("pointercancel", end);
      document.removeEventListener("touchend", release);
      document.removeEventListener("contextmenu", menu);
    };
  }, [find, onLongPress]);
}
