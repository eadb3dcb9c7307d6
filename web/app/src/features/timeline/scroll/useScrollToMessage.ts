import { useEffect, useLayoutEffect, useRef, useState } from "react";
import { savedPosition } from "../../../browser/readingPosition";
import { REVISIT_EVENT } from "../../../browser/router";
import type { Row } from "../rows";
import type { ScrollState } from "./useVirtualRows";

/** A request to jump to a message. Each request is a new object. */
export interface ScrollTarget {
  readonly seq: number;
  /** Restores a reading position: the message gets this distance from the top, and no highlight. */
  readonly top?: number;
}

/** The maximum number of frames to wait for the target row to render. */
const MAX_WAIT_FRAMES = 30;
const HIGHLIGHT_MS = 2_500;
const HIGHLIGHT_COLOR = "color-mix(in oklab, var(--moss) 18%, transparent)";

/**
 * Returns the jump target and its setter. Each navigation to a message's URL also sets it. The reading
 * position of `roomId` in the history entry takes precedence.
 */
export function useScrollTarget(seq: number | undefined, roomId = "") {
  const requested = (): ScrollTarget | null => {
    const saved = savedPosition(roomId);
    if (saved) {
      return { seq: Number(saved.key), top: saved.top };
    }
    return seq === undefined ? null : { seq };
  };
  // A room that was read to its end opens at the messages that have arrived since.
  const [target, setTarget] = useState(() =>
    seq === undefined && savedPosition(roomId)?.isAtNewest ? null : requested(),
  );
  const [lastSeq, setLastSeq] = useState(seq);
  const current = (lastSeq !== seq && requested()) || target;
  if (lastSeq !== seq) {
    setLastSeq(seq);
    setTarget(current);
  }
  useEffect(() => {
    const again = () => seq !== undefined && setTarget({ seq });
    addEventListener(REVISIT_EVENT, again);
    return () => removeEventListener(REVISIT_EVENT, again);
  }, [seq]);
  return [current, setTarget] as const;
}

export function keyOf(target: ScrollTarget | null, rows: readonly Row[]): string | undefined {
  return target === null
    ? undefined
    : rows.find((row) => row.kind === "bubble" && row.bubble.seq === target.seq)?.key;
}

/** Jumps to the target message, loading it first if necessary. */
export function useScrollToMessage(
  target: ScrollTarget | null,
  /** Null until the rows are loaded. */
  rows: readonly Row[] | null,
  { anchor, list }: ScrollState,
  onLoadAround: (seq: number) => Promise<void>,
): void {
  const [loaded, setLoaded] = useState<ScrollTarget | null>(null);
  const [reached, setReached] = useState<ScrollTarget | null>(null);
  const frame = useRef(0);
  const key = keyOf(target, rows ?? []);
  useEffect(() => {
    if (target && key === undefined && rows && target !== loaded && target !== reached) {
      setLoaded(target);
      void onLoadAround(target.seq);
    }
  }, [target, key, rows, loaded, reached, onLoadAround]);
  useLayoutEffect(() => {
    const now = list();
    if (target && key !== undefined && target !== reached && now) {
      setReached(target);
      anchor.toRow(key, now, target.top);
      cancelAnimationFrame(frame.current);
      if (target.top === undefined) {
        frame.current = requestAnimationFrame(() => show(target.seq, MAX_WAIT_FRAMES, frame));
      } else {
        anchor.arrived(now);
      }
    }
  }, [target, key, reached, anchor, list]);
  useEffect(() => () => cancelAnimationFrame(frame.current), []);
}

/** Focuses a message, for its shortcuts and for screen readers, and highlights it briefly. */
export function highlight(message: HTMLElement): void {
  message.focus({ preventScroll: true });
  const [from, to] = [{ backgroundColor: HIGHLIGHT_COLOR }, { backgroundColor: "transparent" }];
  message.animate?.([from, { ...from, offset: 0.6 }, to], HIGHLIGHT_MS);
}

function show(seq: number, timeout: number, frame: { current: number }): void {
  const message = document.querySelector<HTMLElement>(
    `[data-conversation] [role=log] [data-seq="${seq}"]`,
  );
  if (message) {
    highlight(message);
  } else if (timeout > 0) {
    frame.current = requestAnimationFrame(() => show(seq, timeout - 1, frame));
  }
}
