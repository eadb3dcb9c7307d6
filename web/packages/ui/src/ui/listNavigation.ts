import { type RefObject, useEffect, useRef } from "react";
import { startNavigating } from "../browser/inputMode";
import { isComposing } from "./composing";

/** Props that mark an element as an item for keyboard navigation. */
export const LIST_ITEM = { "data-choice": "" } as const;

/**
 * Marks the item that Enter and Down in a field with `data-previews` go to, past the items above it.
 * It gets the focus, and with `opens` also a click.
 */
export function previewItem(opens: boolean) {
  return { "data-choice": "", "data-preview": opens ? "opens" : "" } as const;
}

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
    const takeFirst = (how: "click" | "focus") => {
      const preview = element.querySelector<HTMLElement>("[data-preview]");
      if (element.querySelector("[aria-busy=true]") !== null) {
        frame = requestAnimationFrame(() => takeFirst(how));
      } else if (preview) {
        preview.focus();
        if (preview.dataset["preview"] === "opens") {
          startNavigating();
          preview.click();
        }
      } else {
        choices()[0]?.[how]();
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
        takeFirst("click");
      }
      if (key === "ArrowDown" && target === field && field?.hasAttribute("data-previews")) {
        event.preventDefault();
        takeFirst("focus");
        return;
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
