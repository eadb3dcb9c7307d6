import { host } from "../browser/host";
import { FIELDS, isNavigating, lastClicked } from "../browser/inputMode";

/** The text area or the rich text editor in which the user writes a message. */
export const MESSAGE_INPUT = "[data-message-input]";

/** Whether an element is a message input or a text area that is not empty. */
export function hasText(element: unknown): boolean {
  return element instanceof HTMLTextAreaElement
    ? element.value !== ""
    : element instanceof Element && element.matches(`${MESSAGE_INPUT}:not([data-empty])`);
}

/** Focuses a message input, with the caret after its text. */
export function focusEnd(input: HTMLElement | null | undefined): void {
  input?.focus();
  if (input instanceof HTMLTextAreaElement) {
    input.setSelectionRange(input.value.length, input.value.length);
  } else {
    const line = [...(input?.querySelectorAll("p, code:is(pre > *)") ?? [])].at(-1);
    getSelection()?.collapse(line ?? null, line?.childNodes.length);
    input?.scrollTo(0, input.scrollHeight);
  }
}

/**
 * Whether the device is assumed to have a physical keyboard, with or without a mouse. On other
 * devices, focusing a field opens the on-screen keyboard.
 */
export function hasKeyboard(): boolean {
  return !matchMedia("(pointer: coarse)").matches;
}

/** Returns the main region, or the expanded side panel that covers it. */
export function mainRegion(): HTMLElement | null {
  return host.isEmbedded
    ? document.querySelector("[data-conversation]")
    : (document.querySelector<HTMLElement>("[data-part=panel][data-expanded]") ??
        document.getElementById("main"));
}

/**
 * Focuses the composer, or the main region if that would open an on-screen keyboard. During keyboard
 * navigation, a list beside the conversation takes precedence.
 */
export function focusPage(): void {
  const list =
    isNavigating() && document.querySelector<HTMLElement>("[data-part=rows]:not([inert])");
  if (list) {
    (list.querySelector<HTMLElement>("[data-row][aria-current], [data-row]:focus") ?? list).focus();
    return;
  }
  const main = mainRegion();
  const area = hasKeyboard() ? main?.querySelector<HTMLElement>(MESSAGE_INPUT) : null;
  (area ?? main)?.focus();
}

/**
 * Focuses the composer of the conversation that contains a field, before that field is removed.
 */
export function focusComposer(field: Element | null | undefined): void {
  const log = field?.closest("[role=log]");
  for (let part = log?.parentElement; part && hasKeyboard(); part = part.parentElement) {
    const area = [...part.querySelectorAll<HTMLElement>(MESSAGE_INPUT)].find(
      (element) => !log?.contains(element),
    );
    if (area) {
      area.focus();
      return;
    }
  }
  mainRegion()?.focus();
}

/**
 * Whether the user moves through a list by keyboard, or types in its field. The conversation beside
 * it can load late, and then leaves the focus there.
 */
export function isWorkingInList(): boolean {
  const { activeElement } = document;
  // A tap on a row does not always blur the field.
  const isInField = !!activeElement?.matches(FIELDS) && !lastClicked()?.closest("[data-row]");
  return (isNavigating() || isInField) && !!activeElement?.closest("[data-part=rows]");
}
