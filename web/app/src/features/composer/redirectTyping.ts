import {
  focusEnd,
  hasKeyboard,
  IS_APPLE,
  isComposing,
  isShortcut,
  MESSAGE_INPUT,
  mainRegion,
} from "@kodama/ui";
import { FIELDS, isNavigating, isWithin, lastClicked, OVERLAYS } from "@kodama/ui/browser";

/** Whether the user has typed with an input method (IME) on this page. */
let hasComposed = false;

/** Whether a key press starts text that no field receives. Space scrolls or presses a button. */
export function isStrayText(press: KeyboardEvent): boolean {
  const isCommand =
    !press.getModifierState("AltGraph") &&
    (press.ctrlKey || press.metaKey || (press.altKey && !IS_APPLE));
  return (
    // Other keys have names such as "Enter". One key can type several letters.
    (/^(?![A-Z]\w)\S|^Dead$/.test(press.key) || isComposing(press)) &&
    !isCommand &&
    !isWithin(press, `${FIELDS}, ${OVERLAYS}`) &&
    !(isNavigating() && isWithin(press, "article") && isShortcut(press, "onMessage"))
  );
}

/** Focuses the end of a pane's composer. During a keydown, the browser then types the key there. */
export function continueDraft(pane: Element | null | undefined): void {
  focusEnd(pane?.querySelector<HTMLElement>(`[data-composer] ${MESSAGE_INPUT}`));
}

/**
 * Sends stray text to the composer of the nearest conversation. Returns a function that ends this.
 *
 * @param isRoom whether the main region is one conversation
 */
export function redirectTyping(isRoom: boolean): () => void {
  const paneOf = (origin: Element | null | undefined) => {
    const panel = origin?.closest("[data-part=panel]");
    return panel?.querySelector("[role=log]")
      ? panel
      : isRoom
        ? mainRegion()
        : origin?.closest("[data-conversation]");
  };
  const onKeyDown = (press: KeyboardEvent) => {
    const { activeElement, body } = document;
    if (isStrayText(press)) {
      continueDraft(paneOf(activeElement === body ? lastClicked() : activeElement));
    }
  };
  // Browsers turn an IME off outside fields, so its first key would arrive as a Latin letter.
  const onClick = (click: MouseEvent) => {
    const { activeElement, documentElement } = document;
    if (
      (hasComposed ||
        [documentElement.lang, navigator.language].some((tag) => /^(?:ja|ko|zh)\b/.test(tag))) &&
      hasKeyboard() &&
      activeElement?.matches("article, [role=log]") &&
      isWithin(click, "[role=log]") &&
      !isWithin(click, "a, button") &&
      getSelection()?.isCollapsed
    ) {
      continueDraft(paneOf(activeElement));
    }
  };
  const onCompose = ({ data }: CompositionEvent) => {
    hasComposed ||= data >= "\u0370"; // Dead keys compose Latin letters without an IME.
  };
  addEventListener("keydown", onKeyDown, true);
  addEventListener("click", onClick);
  addEventListener("compositionend", onCompose);
  return () => {
    removeEventListener("keydown", onKeyDown, true);
    removeEventListener("click", onClick);
    removeEventListener("compositionend", onCompose);
  };
}
