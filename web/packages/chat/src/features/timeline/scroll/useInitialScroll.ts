import type { TimelineView } from "@kodama/client";
import { HiddenContext } from "@kodama/ui/browser";
import { useContext, useEffect, useLayoutEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { type Row, UNREAD_KEY } from "../rows";
import { isFilled } from "./scrollAnchor";
import { keyOf, type ScrollTarget } from "./useScrollToMessage";
import type { ScrollState } from "./useVirtualRows";

/** After this many frames the list is shown, even if its position has not settled. */
const MAX_WAIT_FRAMES = 20;

/**
 * Scrolls the list to its initial position: the requested message, the first unread one, or the end
 * if all unread messages fit or there are none. Returns false until it is there, because rows are
 * measured only after rendering. A hidden list stays at that position, and checks it when it is shown.
 */
export function useInitialScroll(
  rows: readonly Row[] | null,
  requested: ScrollTarget | null,
  { anchor, list, seen }: ScrollState,
): boolean {
  const [opened, setOpened] = useState(false);
  const isHidden = useContext(HiddenContext);
  /** The list is positioned again when this changes. */
  const visit = isHidden ? `hidden ${rows?.findIndex(({ key }) => key === UNREAD_KEY)}` : "shown";
  const began = useRef<string>(undefined);
  const frame = useRef(0);
  useLayoutEffect(() => {
    const now = list();
    if (!rows || rows.length === 0 || began.current === visit || !now) {
      return;
    }
    began.current = visit;
    const key = keyOf(requested, rows);
    if (isHidden && opened && anchor.atEnd && !rows.some((row) => row.key === UNREAD_KEY)) {
      return; // Measuring a hidden list would force a layout.
    }
    cancelAnimationFrame(frame.current);
    const go = (here: typeof now) =>
      key === undefined ? anchor.toUnread(here) : anchor.toRow(key, here, requested?.top);
    const open = (here: typeof now, wasOpened = false) => {
      anchor.arrived(here);
      if (!wasOpened) {
        setOpened(true);
      }
      // The list first becomes visible in the next frame.
      frame.current = requestAnimationFrame(() => {
        frame.current = requestAnimationFrame(seen);
      });
    };
    go(now);
    if (go(now) && isFilled(now)) {
      open(now, opened);
      return;
    }
    setOpened(false);
    let left = MAX_WAIT_FRAMES;
    const settle = () => {
      const here = list();
      if (here && left > 0 && !(go(here) && isFilled(here))) {
        left--;
        frame.current = requestAnimationFrame(settle);
        return;
      }
      // Flush in this frame, because React would defer to the next.
      flushSync(() => (here ? open(here) : setOpened(true)));
    };
    frame.current = requestAnimationFrame(settle);
  }, [rows, requested, anchor, list, seen, visit, isHidden, opened]);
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

/** Jumps to the first unread message, loading it first if necessary. */
export function useScrollToUnread(
  { anchor, list }: ScrollState,
  load: () => Promise<void>,
): { readonly seeking: boolean; readonly seek: () => void } {
  const [state, setState] = useState<"idle" | "loading" | "loaded">("idle");
  useLayoutEffect(() => {
    const now = list();
    if (state === "loaded" && now) {
      setState("idle");
      anchor.toUnread(now);
    }
  }, [state, anchor, list]);
  const seek = () => {
    setState("loading");
    void load().finally(() => setState("loaded"));
  };
  return { seeking: state !== "idle", seek };
}
