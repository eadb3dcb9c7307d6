import { focusPage } from "@kodama/ui";

/** A ref that returns the focus to the page if its element is removed while it has the focus. */
export function restoreFocus(element: HTMLElement | null): () => void {
  return () => {
    if (element?.contains(document.activeElement)) {
      // Deferred, because the same commit may focus another element.
      queueMicrotask(() => document.activeElement === document.body && focusPage());
    }
  };
}
