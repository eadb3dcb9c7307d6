/**
 * Writes into a field in place of a part of it, as if it had been typed: it can be taken back with Ctrl Z,
 * and the field tells the change. Only the old command does that.
 */
export function insertText(
  area: HTMLTextAreaElement,
  text: string,
  from: number,
  to: number,
): void {
  area.focus();
  area.setSelectionRange(from, to);
  if (!document.execCommand?.("insertText", false, text)) {
    area.setRangeText(text, from, to, "end");
    area.dispatchEvent(new Event("input", { bubbles: true }));
  }
}
