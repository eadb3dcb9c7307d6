/**
 * Replaces a range of a text area as if the user had typed: Ctrl+Z undoes it and an input event
 * fires. Only the deprecated `execCommand` does both.
 */
export function insertText(
  area: HTMLTextAreaElement,
  text: string,
  from: number,
  to: number,
): void {
  // The browser lays out the page after it deletes the range. A smaller field would scroll the messages.
  area.style.minHeight = `${area.offsetHeight}px`;
  requestAnimationFrame(() => area.style.removeProperty("min-height"));
  area.focus();
  area.setSelectionRange(from, to);
  // Inserting nothing in place of the last line moves the caret to the line above in Chrome.
  if (!document.execCommand?.(text === "" && from < to ? "delete" : "insertText", false, text)) {
    area.setRangeText(text, from, to, "end");
    area.dispatchEvent(new Event("input", { bubbles: true }));
  }
}
