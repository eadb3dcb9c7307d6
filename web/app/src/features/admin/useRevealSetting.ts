import { type RefCallback, useCallback } from "react";

const LABELS = "label, legend, summary, h2, p";
const CONTROLS = "input:enabled, select:enabled, textarea:enabled, button:enabled, summary";

/**
 * Returns a ref for a part's content. Once the setting with this label has loaded, it scrolls to
 * the setting and focuses its control.
 */
export function useRevealSetting(label: string | undefined): RefCallback<HTMLElement> {
  return useCallback(
    (content) => {
      if (content === null || label === undefined) {
        return;
      }
      const search = () => {
        const found = [...content.querySelectorAll(LABELS)].find((it) => it.textContent === label);
        if (found) {
          observer.disconnect();
          reveal(found);
        }
      };
      const observer = new MutationObserver(search);
      observer.observe(content, { childList: true, subtree: true });
      search();
      return () => observer.disconnect();
    },
    [label],
  );
}

function reveal(label: Element): void {
  label.closest("details")?.setAttribute("open", "");
  // A `Setting` wraps its label and hint in an element of their own.
  const row = label.matches("p") ? label.parentElement?.parentElement : label.parentElement;
  const control =
    row?.querySelector<HTMLElement>("[role=radio][aria-checked=true]") ??
    row?.querySelector<HTMLElement>(CONTROLS);
  control?.focus({ preventScroll: true });
  label.scrollIntoView({ block: "center" });
}
