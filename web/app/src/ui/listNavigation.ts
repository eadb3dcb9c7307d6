import { type RefObject, useEffect, useRef } from "react";
import { isComposing } from "./composing";

/** Marks what the keys stop at: `<button {...CHOICE}>`. */
export const LIST_ITEM = { "data-choice": "" } as const;

/** The same for what is read before it is chosen: Enter in the field goes there, and takes it the next time. */
export const READABLE_ITEM = { "data-choice": "reading" } as const;

/**
 * For what holds a search field and a list of choices, as a quick switcher has them: arrow keys go
 * from the field into the list and up and down in it, and Enter in the field takes the first one.
 * Where the list is still being looked for (`aria-busy`) that waits for it, so that what an earlier
 * word has found is never taken for the one just typed.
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
      if (key === "Enter" && target === field && field?.value.trim()) {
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
