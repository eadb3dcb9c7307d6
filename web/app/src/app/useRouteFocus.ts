import { focusPage, mainRegion } from "@kodama/ui";
import type { Route } from "@kodama/ui/browser";
import { useEffect, useRef, useState } from "react";

/** Focus in one of these is where the new page has put it. */
const KEEPS_FOCUS = "#main, [data-part=rows], [data-part=panel], [role=dialog]";

function pageOf(route: Route): string {
  if (route.page === "room") {
    return `room ${route.roomId}`;
  }
  return route.page === "manage" ? `manage ${route.section}` : route.page;
}

/** Focuses the main region after a navigation to another page, unless that page has taken the focus. */
export function useRouteFocus(route: Route): void {
  const page = pageOf(route);
  const focused = useRef(page);
  useEffect(() => {
    if (focused.current === page) {
      return;
    }
    focused.current = page;
    const origin = document.activeElement;
    let frame = 0;
    const focus = () => {
      const { activeElement, body } = document;
      const main = document.querySelector("#main[tabindex]") && mainRegion();
      if (activeElement !== origin && activeElement !== body) {
        return;
      }
      if (!main?.getClientRects().length) {
        frame = requestAnimationFrame(focus); // The page is still loading.
      } else if (!activeElement?.closest(KEEPS_FOCUS)) {
        main.focus({ preventScroll: true });
      }
    };
    frame = requestAnimationFrame(focus);
    return () => cancelAnimationFrame(frame);
  }, [page]);
}

/** Returns the focus to the control or the message that opened a panel, when the panel closes. */
export function useFocusReturn(): void {
  // The toolbar of a message disappears when the focus leaves it, so its message is the fallback.
  const [openers] = useState(() => {
    const opener = document.activeElement?.closest("#main") ? document.activeElement : null;
    return [opener, opener?.closest("article")];
  });
  useEffect(
    () => () => {
      const isLost = () => document.activeElement === document.body;
      for (const opener of openers) {
        if (isLost() && opener instanceof HTMLElement) {
          opener.focus({ preventScroll: true });
        }
      }
      if (isLost()) {
        focusPage();
      }
    },
    [openers],
  );
}
