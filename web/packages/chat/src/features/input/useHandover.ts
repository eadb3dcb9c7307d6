import { type RefObject, useLayoutEffect, useRef } from "react";
import type { Field } from "./field";

/**
 * Moves the focus to the new field when the editor and the text area replace each other. Returns a
 * function that returns the selection of the replaced text area, as offsets in the Markdown.
 */
export function useHandover(field: RefObject<Field | null>, text: string, isRich: boolean) {
  const shown = useRef(isRich);
  const previous = useRef<{
    readonly hasFocus: boolean;
    readonly selection?: readonly [number, number];
  }>(undefined);
  const element = field.current?.element;
  if (shown.current !== isRich && element) {
    // Read while rendering, because the old field is gone before any effect runs.
    const hasFocus = document.activeElement === element;
    if (hasFocus && element instanceof HTMLTextAreaElement) {
      // Readable names make the two texts differ in length.
      const offsetOf = (at: number) =>
        at === 0 ? 0 : Math.max(0, text.length - (element.value.length - at));
      previous.current = {
        hasFocus,
        selection: [offsetOf(element.selectionStart), offsetOf(element.selectionEnd)],
      };
    } else {
      previous.current = { hasFocus };
    }
  }
  useLayoutEffect(() => {
    if (previous.current?.hasFocus) {
      field.current?.focus();
    }
    shown.current = isRich;
    previous.current = undefined;
  }, [field, isRich]);
  return () => previous.current?.selection;
}
