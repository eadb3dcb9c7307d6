import { type RefObject, useEffect, useRef } from "react";
import { isComposing } from "./composing";

/** Props that mark an element as an item for keyboard navigation. */
export const LIST_ITEM = { "data-choice": "" } as const;

/**
 * Marks an item that the user reads before selecting: Enter in the field focuses it, and a second
 * Enter selects it.
 */
export const READABLE_ITEM = { "data-choice": "reading" } as const;

/**
 * Keyboard navigation for a container with a search field and a list, as in a quick switcher. Arrow
 * keys move between the field and the items, and Enter in the field selects the first item. While
 * the list is loading (`aria-busy`), Enter waits for it, so that a stale result is never selected.
 * In an empty field, Enter works only if the field has `data-suggests`.
 */
export function useListNavigation<T extends HTMLElement>(): RefObject<T | null> {
  const holder = useRef<T>(null);
  useEffect(() => {
    const element = holder.current;
    if (element === null) {
      return;
    }
    let frame = 0;
    const choices = () => [
      ...element.querySelectorAll<HTMLElement>(
        "[data-choice]:not([aria-disabled=true], :disabled)",
      ),
    ];
    const takeFirst = () => {
      if (element.querySelector("[aria-busy=true]") === null) {
        const [first] = choices();
        first?.[first.dataset["choice"] === "reading" ? "focus" : "click"]();
      } else {
        frame = requestAnimationFrame(takeFirst);
      }
    };
    const onKeyDown = (event: KeyboardEvent) => {
      cancelAnimationFrame(frame);
      const { target, key } = event;
      const modified = event.altKey || event.ctrlKey || event.metaKey || event.shiftKey;
      if (modified || isComposing(event)) {
        return;
      }
      const field = element.querySelector<HTMLInputElement>("input[type=search]");
      if (
        key === "Enter" &&
        target === field &&
        (field?.value.trim() || field?.hasAttribute("data-suggests"))
      ) {
        event.preventDefault();
        takeFirst();
      }
      const step = key === "ArrowDown" ? 1 : key === "ArrowUp" ? -1 : 0;
      const stops = [field, ...choices()];
      const at = stops.indexOf(target as HTMLElement | null);
      const next = step === 0 || at < 0 ? undefined : stops[at + step];
      if (next) {
        event.preventDefault();
        next.focus();
      }
    };
    element.addEventListener("keydown", onKeyDown);
    return () => {
      cancelAnimationFrame(frame);
      element.removeEventListener("keydown", onKeyDown);
    };
  }, []);
  return holder;
}
