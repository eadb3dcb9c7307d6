import { pageAttention } from "@kodama/client";
import { createContext, useCallback, useContext, useMemo, useSyncExternalStore } from "react";
import { host, IS_FRAMED } from "./host";

const attention = pageAttention({ needsFocus: !IS_FRAMED });

/**
 * Whether the user is working in this page: it is visible and focused, and had recent input. Only
 * then may it mark messages as read or suppress a notification.
 */
export const isAttending = attention.get;

function subscribeToFocus(listener: () => void): () => void {
  const end = attention.subscribe(listener);
  const modals = new MutationObserver(listener);
  modals.observe(document.body, { attributeFilter: ["style"] });
  document.addEventListener("fullscreenchange", listener);
  return () => {
    document.removeEventListener("fullscreenchange", listener);
    modals.disconnect();
    end();
  };
}

/** True inside a part of the page that is rendered but cannot be seen. */
export const CoveredContext = createContext(false);

/**
 * True inside a conversation that stays mounted while another page is shown. Only the components
 * that must stop their work read it, so that a room change renders no message again.
 */
export const HiddenContext = createContext(false);

/** Whether the user can see this part of the page: the user is attending, and nothing covers it. */
export function usePageActive(): boolean {
  const isAttended = useSyncExternalStore(
    subscribeToFocus,
    () =>
      isAttending() &&
      !document.fullscreenElement &&
      // Radix sets this while a modal dialog is open. That of another application may contain the chat.
      (host.isEmbedded || document.body.style.pointerEvents !== "none"),
  );
  return !useContext(CoveredContext) && isAttended;
}

function subscribeNetwork(listener: () => void): () => void {
  addEventListener("online", listener);
  addEventListener("offline", listener);
  return () => {
    removeEventListener("online", listener);
    removeEventListener("offline", listener);
  };
}

/** Whether the browser reports being online. */
export function useHasNetwork(): boolean {
  return useSyncExternalStore(subscribeNetwork, () => navigator.onLine);
}

/** Whether a media query matches. Re-renders when that changes. */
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

/** The layout: one pane, two panes (a panel displaces the room list), or three panes. */
export type Width = "narrow" | "middle" | "wide";

/** Returns the layout for the viewport width. The stylesheet uses the same two breakpoints. */
export function useWidth(): Width {
  const beside = useMediaQuery("(width >= 44rem)");
  const wide = useMediaQuery("(width >= 78rem)");
  return wide ? "wide" : beside ? "middle" : "narrow";
}

/** Whether the sidebar, a list and a conversation fit side by side. The stylesheet calls this `split`. */
export function useIsSplit(): boolean {
  return useMediaQuery("(width >= 62rem)");
}
