import { type RefObject, useEffect, useState } from "react";

/** A rendered message. */
export interface ActiveMessage {
  readonly element: HTMLElement;
  readonly seq: number;
  /** Whether the list has no space for the toolbar above it. */
  readonly isHigh: boolean;
}

const BAR_HEIGHT = 32;
const MESSAGE = "[role=log] article[data-seq]";

/**
 * Returns the message that contains the target, if it is inside the pane that matches the selector.
 */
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

/**
 * Returns the hovered or focused message. The result does not change while a toolbar menu is open.
 */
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
/** A touch that moves more than this many pixels is a scroll. */
const MOVE_TOLERANCE = 8;

/** Calls back when a message is long-pressed. */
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
    // Suppresses the following click, which would land outside the opened sheet.
    const release = (event: TouchEvent) => {
      if (isHeld && event.cancelable) {
        event.preventDefault();
      }
    };
    // Suppresses the browser's long-press context menu.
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
