import type { TimelineView } from "@kodama/client";
import { useCallback, useEffect, useLayoutEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";
import type { Row } from "../rows";
import type { UnreadDividerState } from "../unreadDivider";
import { isFilled } from "./scrollAnchor";
import { keyOf, type ScrollTarget } from "./useScrollToMessage";
import type { ScrollState } from "./useVirtualRows";

/** Frames after which the list is shown wherever it stands. */
const MAX_WAIT_FRAMES = 20;

/**
 * Opens the list at a message that is wanted, else at the first unread one, or at its end where all that
 * is unread fits on the screen or nothing is. False until it stands there: rows get their heights only when they are on the page.
 */
export function useInitialScroll(
  rows: readonly Row[] | null,
  requested: ScrollTarget | null,
  { anchor, list, seen }: ScrollState,
): boolean {
  const [opened, setOpened] = useState(false);
  const began = useRef(false);
  const frame = useRef(0);
  useLayoutEffect(() => {
    const now = list();
    if (!rows || rows.length === 0 || began.current || !now) {
      return;
    }
    began.current = true;
    const key = keyOf(requested, rows);
    const go = (here: typeof now) =>
      key === undefined ? anchor.toUnread(here) : anchor.toRow(key, here);
    const open = (here: typeof now) => {
      anchor.arrived(here);
      setOpened(true);
      // The next frame is the first to show it.
      frame.current = requestAnimationFrame(() => {
        frame.current = requestAnimationFrame(seen);
      });
    };
    go(now);
    if (go(now) && isFilled(now)) {
      open(now);
      return;
    }
    let left = MAX_WAIT_FRAMES;
    const settle = () => {
      const here = list();
      if (here && left > 0 && !(go(here) && isFilled(here))) {
        left--;
        frame.current = requestAnimationFrame(settle);
        return;
      }
      // In this frame: React would have it wait for the next.
      flushSync(() => (here ? open(here) : setOpened(true)));
    };
    frame.current = requestAnimationFrame(settle);
  }, [rows, requested, anchor, list, seen]);
  useEffect(() => () => cancelAnimationFrame(frame.current), []);
  return opened;
}

/** Loads further pages while all loaded messages are thread replies, which the room does not show. */
export function useSkipReplies(
  view: TimelineView,
  onLoadBefore: () => void,
  onLoadAfter: () => void,
): void {
  useEffect(() => {
    if (view.messages.length === 0 && !view.error) {
      (view.hasBefore ? onLoadBefore : onLoadAfter)();
    }
  }, [view, onLoadBefore, onLoadAfter]);
}

/** Goes to the first unread message, which may have to be loaded first. */
export function useScrollToUnread(
  line: UnreadDividerState,
  { anchor, list }: ScrollState,
  onLoadAround: (seq: number) => Promise<void>,
): { readonly seeking: boolean; readonly seek: () => void } {
  const [state, setState] = useState<"idle" | "loading" | "loaded">("idle");
  useLayoutEffect(() => {
    const now = list();
    if (state === "loaded" && now) {
      setState("idle");
      anchor.toUnread(now);
    }
  }, [state, anchor, list]);
  const since = line?.since;
  const seek = useCallback(() => {
    if (since !== undefined) {
      setState("loading");
      void onLoadAround(since).finally(() => setState("loaded"));
    }
  }, [since, onLoadAround]);
  return { seeking: state !== "idle", seek };
}
