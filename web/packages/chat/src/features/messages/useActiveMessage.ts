import { MESSAGE_INPUT } from "@kodama/ui";
import { isWithin } from "@kodama/ui/browser";
import { type RefObject, useLayoutEffect, useState } from "react";
import { type ActiveMessage, MESSAGE, messageAt } from "./messageAt";

/**
 * Returns the hovered or focused message. The result does not change while a toolbar menu is open.
 */
export function useActiveMessage(
  bar: RefObject<HTMLElement | null>,
  part: string,
): ActiveMessage | null {
  const [active, setActive] = useState<ActiveMessage | null>(null);
  // A passive effect would leave a render pending after each switch of the room. Quick key presses
  // give React no time to run it, and React throws after 50 commits in a row that leave one.
  useLayoutEffect(() => {
    const point = (event: Event) => {
      const isTouch =
        event instanceof PointerEvent
          ? event.pointerType !== "mouse"
          : !matchMedia("(any-hover: hover)").matches;
      // A click on a message can pass the focus on to the composer, and so does the text area that
      // the editor replaces.
      const staysHovered =
        event instanceof FocusEvent &&
        isWithin(event, MESSAGE_INPUT) &&
        ((event.relatedTarget as Element | null)?.matches(`${MESSAGE}:hover`) ?? true);
      if (isTouch || staysHovered || bar.current?.querySelector("[aria-expanded=true]")) {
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
