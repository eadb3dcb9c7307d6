import { createContext, use, useCallback, useMemo, useSyncExternalStore } from "react";

function subscribe(listener: () => void): () => void {
  document.addEventListener("visibilitychange", listener);
  return () => document.removeEventListener("visibilitychange", listener);
}

function subscribeToFocus(listener: () => void): () => void {
  addEventListener("focus", listener);
  addEventListener("blur", listener);
  const end = subscribe(listener);
  const modals = new MutationObserver(listener);
  modals.observe(document.body, { attributeFilter: ["style"] });
  return () => {
    modals.disconnect();
    removeEventListener("focus", listener);
    removeEventListener("blur", listener);
    end();
  };
}

/** True inside a part of the page that is rendered but cannot be seen. */
export const CoveredContext = createContext(false);

/** Whether the user can see this part of the page: its window is visible and focused, and nothing covers it. */
export function usePageActive(): boolean {
  const isAttended = useSyncExternalStore(
    subscribeToFocus,
    () =>
      document.visibilityState === "visible" &&
      document.hasFocus() &&
      // Radix sets this while a modal dialog is open.
      document.body.style.pointerEvents !== "none",
  );
  return !use(CoveredContext) && isAttended;
}

function subscribeNetwork(listener: () => void): () => void {
  addEventListener("online", listener);
  addEventListener("offline", listener);
  return () => {
    removeEventListener("online", listener);
    removeEventListener("offline", listener);
  };
}

/** Whether the browser believes that there is a network. */
export function useHasNetwork(): boolean {
  return useSyncExternalStore(subscribeNetwork, () => navigator.onLine);
}

/** Whether the page is as a media query says; changes with it. */
export function useMediaQuery(query: string): boolean {
  const media = useMemo(() => matchMedia(query), [query]);
  const subscribeTo = useCallback(
    (listener: () => void) => {
      media.addEventListener("change", listener);
      return () => media.removeEventListener("change", listener);
    },
    [media],
  );
  return useSyncExternalStore(subscribeTo, () => media.matches);
}

/** One pane; two, of which the list gives way to a panel; or three beside each other. */
export type Width = "narrow" | "middle" | "wide";

/** How much there is room for, by the page's own width; the styles have the same two steps. */
export function useWidth(): Width {
  const beside = useMediaQuery("(width >= 44rem)");
  const wide = useMediaQuery("(width >= 78rem)");
  return wide ? "wide" : beside ? "middle" : "narrow";
}
