import type { KeyboardEvent } from "react";

/**
 * Focuses the next message below (1) or above (-1), or the last visible one if none has focus.
 * Returns whether there was one. The list renders more rows as focus nears the edge.
 */
function moveFocus(log: HTMLElement, by: 1 | -1): boolean {
  const messages = [...log.querySelectorAll("article")];
  const at = messages.findIndex((message) => message.contains(document.activeElement));
  const bottom = log.getBoundingClientRect().bottom;
  const next =
    at < 0
      ? messages.findLast((message) => message.getBoundingClientRect().bottom <= bottom + 1)
      : messages[at + by];
  next?.focus();
  return next !== undefined;
}

/**
 * Focuses the last visible message of the composer's conversation. Returns whether there was one.
 */
export function focusLastMessage(field: Element): boolean {
  for (let at = field.parentElement; at !== null; at = at.parentElement) {
    const log = at.querySelector<HTMLElement>('[role="log"]');
    if (log) {
      return moveFocus(log, -1);
    }
  }
  return false;
}

/** Moves between messages with the arrow keys, unless an element inside a message has focus. */
export function handleArrowKeys(event: KeyboardEvent<HTMLElement>): void {
  const { key, target, currentTarget } = event;
  const by = key === "ArrowDown" ? 1 : key === "ArrowUp" ? -1 : 0;
  const isOnMessage = target === currentTarget || (target as HTMLElement).matches("article");
  const isPlain = !(event.altKey || event.ctrlKey || event.metaKey || event.shiftKey);
  if (by !== 0 && isOnMessage && isPlain && moveFocus(currentTarget, by)) {
    event.preventDefault();
  }
}
