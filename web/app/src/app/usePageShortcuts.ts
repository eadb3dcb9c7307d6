import { focusPage, onShortcuts } from "@kodama/ui";
import { contextOf, type Route } from "@kodama/ui/browser";
import { useLayoutEffect } from "react";
import { navigate } from "../browser/router";
import { redirectTyping } from "../features/composer/redirectTyping";

/**
 * The regions that F6 cycles through: room list, inbox row, messages, composer, panel, incoming call and call bar.
 * Each has a preferred selector and optionally a fallback.
 */
const REGIONS = [
  ["[data-part=list] [aria-current=page]", "[data-part=list] button"],
  ["[data-row][aria-current]"],
  ["#main [role=log][tabindex]", "#main"],
  ["#main [data-message-input]"],
  ["[data-part=panel] [data-message-input]", "[data-part=panel] button"],
  ["[data-part=ringing] button"],
  ["[data-part=call] button"],
];

/** Returns the visible regions, from left to right. */
function visibleRegions(): readonly HTMLElement[] {
  return REGIONS.flatMap((selectors) => {
    const found = selectors.flatMap((selector) => [
      ...document.querySelectorAll<HTMLElement>(selector),
    ]);
    return found.find((item) => item.getClientRects().length > 0 && !item.closest("[inert]")) ?? [];
  });
}

/** Moves focus to the next or previous region. */
function focusRegion(step: 1 | -1): void {
  const parts = visibleRegions();
  const active = document.activeElement;
  const at = parts.findLastIndex(
    (part) => part === active || part.closest("[data-part]")?.contains(active),
  );
  const next = at < 0 && step < 0 ? parts.length - 1 : at + step;
  parts[(next + parts.length) % parts.length]?.focus();
}

export function usePageShortcuts(
  route: Route,
  show: (overlay: "shortcuts" | "switcher") => void,
): void {
  useLayoutEffect(() => redirectTyping(route.page === "room"), [route.page]);
  useLayoutEffect(
    () =>
      onShortcuts({
        nextPart: () => focusRegion(1),
        previousPart: () => focusRegion(-1),
        shortcuts: () => show("shortcuts"),
        search: () => {
          // Switching rooms would discard what the user has entered in a dialog.
          const modal = "[role=dialog][data-state=open]:not([data-floating])";
          return document.querySelector(modal) ?? show("switcher");
        },
        close: () => {
          if (contextOf(route)) {
            return false; // The list beside the conversation handles the key.
          }
          if (route.page === "room" && route.panel !== undefined) {
            navigate({ page: "room", roomId: route.roomId }, "up");
          } else {
            focusPage();
          }
          return true;
        },
      }),
    [route, show],
  );
}
