import { type RefObject, useEffect, useState } from "react";

/** A message on the page. */
export interface ActiveMessage {
  readonly element: HTMLElement;
  readonly seq: number;
  /** Whether there is no room above it in the list. */
  readonly isHigh: boolean;
}

const BAR_HEIGHT = 32;
const MESSAGE = "[role=log] article[data-seq]";

/** The message at that place, as long as it is in a part of the page, which a selector names. */
export function messageAt(target: EventTarget | null, part: string): ActiveMessage | null {
  const element =
    target instanceof Element && target.closest(part) ? target.closest<HTMLElement>(MESSAGE) : null;
  const list = element?.closest("[role=log]");
  if (!element || !list) {
    return null;
  }
  const above = element.getBoundingClientRect().top - list.getBoundingClientRect().top;
  return { element, seq: Number(element.dataset["seq"]), isHigh: above < BAR_HEIGHT };
}

/** The message under the mouse, or the one with the focus; as long as something of its bar is open, that one. */
export function useActiveMessage(
  bar: RefObject<HTMLElement | null>,
  part: string,
): ActiveMessage | null {
  const [active, setActive] = useState<ActiveMessage | null>(null);
  useEffect(() => {
    const point = (event: Event) => {
      const isTouch =
        event instanceof PointerEvent
          ? event.pointerType !== "mouse"
          : !matchMedia("(any-hover: hover)").matches;
      if (isTouch || bar.current?.querySelector("[aria-expanded=true]")) {
        return;
      }
      const next = messageAt(event.target, part);
      setActive((before) => (before?.element === next?.element ? before : next));
    };
    // This code loads lazily, so the pointer or the focus may already be on a message.
    if (matchMedia("(any-hover: hover)").matches) {
      const hovered = document.querySelector(`${part} ${MESSAGE}:hover`);
      setActive(messageAt(document.activeElement, part) ?? messageAt(hovered, part));
    }
    document.addEventListener("pointerover", point);
    document.addEventListener("focusin", point);
    return () => {
      document.removeEventListener("pointerover", point);
      document.removeEventListener("focusin", point);
    };
  }, [bar, part]);
  return active;
}

const LONG_PRESS_MS = 450;
/** A finger that moves farther scrolls; in pixels. */
const MOVE_TOLERANCE = 8;

/** Calls back with the message on which a finger rests. */
export function useLongPress(onLongPress: (seq: number) => void, part: string): void {
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let from = { x: 0, y: 0 };
    let isHeld = false;
    const end = () => clearTimeout(timer);
    const begin = (event: PointerEvent) => {
      end();
      isHeld = false;
      const held = event.pointerType === "touch" ? messageAt(event.target, part) : null;
      from = { x: event.clientX, y: event.clientY };
      if (held) {
        timer = setTimeout(() => {
          isHeld = true;
          onLongPress(held.seq);
        }, LONG_PRESS_MS);
      }
    };
    const move = ({ clientX, clientY }: PointerEvent) => {
      if (Math.hypot(clientX - from.x, clientY - from.y) > MOVE_TOLERANCE) {
        end();
      }
    };
    // No click follows, which would be one beside what has opened.
    const release = (event: TouchEvent) => {
      if (isHeld && event.cancelable) {
        event.preventDefault();
      }
    };
    // The browser's own menu of a long press.
    const menu = (event: Event) => {
      const isTouch = event instanceof PointerEvent && event.pointerType === "touch";
      if (isTouch && messageAt(event.target, part)) {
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
  }, [onLongPress, part]);
}
