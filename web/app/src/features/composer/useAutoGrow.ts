import { type RefObject, useLayoutEffect } from "react";

/** Whether the browser does it by itself, which spares it to lay out the page twice more for each key. */
const HAS_FIELD_SIZING = globalThis.CSS?.supports?.("field-sizing", "content") === true;

/** Keeps a text area as high as what is written in it; its style bounds that. */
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
