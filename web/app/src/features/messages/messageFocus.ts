import type { KeyboardEvent } from "react";

/**
 * Puts the focus on the next message below (1) or above (-1), or first on the last one that is on the screen.
 * Says whether there is one. Near the end of what is on the page more comes there in time.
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

/** Puts the focus on the last message on the screen of the talk that somebody writes in; says whether there is one. */
export function focusLastMessage(field: Element): boolean {
  for (let at = field.parentElement; at !== null; at = at.parentElement) {
    const log = at.querySelector<HTMLElement>('[role="log"]');
    if (log) {
      return moveFocus(log, -1);
    }
  }
  return false;
}

/** The arrows go from message to message, unless something in one of them has the focus. */
export function handleArrowKeys(event: KeyboardEvent<HTMLElement>): void {
  const { key, target, currentTarget } = event;
  const by = key === "ArrowDown" ? 1 : key === "ArrowUp" ? -1 : 0;
  const isOnMessage = target === currentTarget || (target as HTMLElement).matches("article");
  const isPlain = !(event.altKey || event.ctrlKey || event.metaKey || event.shiftKey);
  if (by !== 0 && isOnMessage && isPlain && moveFocus(currentTarget, by)) {
    event.preventDefault();
  }
}
