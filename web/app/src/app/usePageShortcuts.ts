import { useEffect } from "react";
import { navigate, type Route } from "../browser/router";
import { redirectTyping } from "../features/composer/redirectTyping";
import { focusPage } from "../ui/focus";
import { onShortcuts } from "../ui/shortcuts";

/**
 * The regions that F6 cycles through: room list, messages, composer, panel, incoming call and call bar.
 * Each has a preferred selector and optionally a fallback.
 */
const REGIONS = [
  ["[data-part=list] [aria-current=page]", "[data-part=list] button"],
  ["#main [role=log][tabindex]", "#main"],
  ["#main textarea:not([data-control])"],
  ["[data-part=panel] textarea:not([data-control])", "[data-part=panel] button"],
  ["[data-part=ringing] button"],
  ["[data-part=call] button"],
];

/** Returns the visible regions, from left to right. */
function visibleRegions(): readonly HTMLElement[] {
  return REGIONS.flatMap((selectors) => {
    const found = selectors.flatMap((selector) => [
      ...document.querySelectorAll<HTMLElement>(selector),
    ]);
    return found.find((item) => item.getClientRects().length > 0) ?? [];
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
  useEffect(() => redirectTyping(route.page === "room"), [route.page]);
  useEffect(
    () =>
      onShortcuts({
        nextPart: () => focusRegion(1),
        previousPart: () => focusRegion(-1),
        shortcuts: () => show("shortcuts"),
        search: () => {
          if (route.page === "search") {
            return false; // The search page handles the shortcut.
          }
          // Switching rooms would discard what the user has entered in a dialog.
          const modal = "[role=dialog][data-state=open]:not([data-floating])";
          return document.querySelector(modal) ?? show("switcher");
        },
        close: () => {
          if (route.page === "inbox" && route.context) {
            return false; // The inbox closes its own panel.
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
