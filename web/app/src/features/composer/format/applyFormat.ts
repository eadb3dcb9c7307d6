import { insertText } from "../insertText";
import { type Format, toggleFormat } from "./formats";

/** Toggles a format on the selection, as one undo step. */
export function applyFormat(area: HTMLTextAreaElement, format: Format): void {
  const { value, selectionStart, selectionEnd, readOnly } = area;
  if (readOnly) {
    return;
  }
  const { text, from, to } = toggleFormat(
    { text: value, from: selectionStart, to: selectionEnd },
    format,
  );
  if (text !== value) {
    // Only the changed part is replaced, because undo selects it. Surrogate pairs stay whole.
    const head = commonLength([...value], [...text]);
    const tail = commonLength([...value.slice(head)].reverse(), [...text.slice(head)].reverse());
    insertText(area, text.slice(head, text.length - tail), head, value.length - tail);
  }
  area.focus();
  area.setSelectionRange(from, to);
}

/** Applies a shortcut that was pressed before this module loaded, unless the user has moved on. */
export function applyFormatLate(
  area: HTMLTextAreaElement,
  format: Format,
  value: string,
  caret: number,
): void {
  if (document.activeElement === area && area.value === value && area.selectionStart === caret) {
    applyFormat(area, format);
  }
}

function commonLength(a: readonly string[], b: readonly string[]): number {
  const end = a.findIndex((character, index) => character !== b[index]);
  return (end < 0 ? a : a.slice(0, end)).join("").length;
}
