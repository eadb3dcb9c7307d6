import { type RefObject, useLayoutEffect } from "react";

/** Whether the browser resizes text areas natively, which saves two layouts per keystroke. */
const HAS_FIELD_SIZING = globalThis.CSS?.supports?.("field-sizing", "content") === true;

/** Resizes a text area to fit its content, within the limits of its CSS. */
export function useAutoGrow(area: RefObject<HTMLTextAreaElement | null>, text: string): void {
  // biome-ignore lint/correctness/useExhaustiveDependencies: the text is what makes it grow
  useLayoutEffect(() => {
    const element = area.current;
    if (element && !HAS_FIELD_SIZING) {
      element.style.height = "auto";
      element.style.height = `${element.scrollHeight}px`;
    }
  }, [area, text]);
}
