import { host } from "@kodama/ui/browser";
import { type RefObject, useEffect, useState } from "react";

/**
 * Handles files dropped on the page, which the browser would otherwise open. They go to the
 * composer of the pane under the pointer, or else to the room's. Another application's page keeps the
 * files that are dropped outside the chat. Returns the pane's bounds while files are dragged over it.
 *
 * @param form marked with `data-composer`
 */
export function useDroppedFiles(
  form: RefObject<HTMLElement | null>,
  onFiles: (files: readonly File[]) => void,
): DOMRect | null {
  const [over, setOver] = useState<DOMRect | null>(null);
  useEffect(() => {
    /** Claims a drag of files for the chat, and returns whether this composer receives them. */
    const accepts = (event: DragEvent) => {
      const composer = event.dataTransfer?.types.includes("Files") && composerUnder(event.target);
      if (composer) {
        event.preventDefault();
      }
      return composer === form.current;
    };
    const onDragOver = (event: DragEvent) => {
      const part = accepts(event) && form.current?.parentElement;
      setOver((before) => (part ? (before ?? part.getBoundingClientRect()) : null));
    };
    const onDragLeave = ({ relatedTarget }: DragEvent) => {
      if (!relatedTarget) {
        setOver(null); // The drag left the window.
      }
    };
    const onDrop = (event: DragEvent) => {
      setOver(null);
      if (accepts(event)) {
        onFiles([...(event.dataTransfer?.files ?? [])]);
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
  return host.isEmbedded ? over : (over ?? composers[0]);
}
