import { type RefObject, useEffect, useState } from "react";

/**
 * Handles files dropped on the page, which the browser would otherwise open. They go to the
 * composer of the pane under the pointer, or else to the room's. Returns that pane's bounds while
 * files are dragged over it.
 *
 * @param form marked with `data-composer`
 */
export function useDroppedFiles(
  form: RefObject<HTMLElement | null>,
  onFiles: (files: readonly File[]) => void,
): DOMRect | null {
  const [over, setOver] = useState<DOMRect | null>(null);
  useEffect(() => {
    const hasFiles = (event: DragEvent) => event.dataTransfer?.types.includes("Files") === true;
    const onDragOver = (event: DragEvent) => {
      if (hasFiles(event)) {
        event.preventDefault();
        const part = form.current === composerUnder(event.target) && form.current?.parentElement;
        setOver((before) => (part ? (before ?? part.getBoundingClientRect()) : null));
      }
    };
    const onDragLeave = ({ relatedTarget }: DragEvent) => {
      if (!relatedTarget) {
        setOver(null); // The drag left the window.
      }
    };
    const onDrop = (event: DragEvent) => {
      setOver(null);
      if (hasFiles(event)) {
        event.preventDefault();
        if (form.current === composerUnder(event.target)) {
          onFiles([...(event.dataTransfer?.files ?? [])]);
        }
      }
    };
    addEventListener("dragover", onDragOver);
    addEventListener("dragleave", onDragLeave);
    addEventListener("drop", onDrop);
    return () => {
      removeEventListener("dragleave", onDragLeave);
      removeEventListener("dragover", onDragOver);
      removeEventListener("drop", onDrop);
    };
  }, [form, onFiles]);
  return over;
}

function composerUnder(target: EventTarget | null): Element | undefined {
  const composers = [...document.querySelectorAll("[data-composer]")];
  const over = composers.findLast((element) =>
    element.parentElement?.contains(target as Node | null),
  );
  return over ?? composers[0];
}
