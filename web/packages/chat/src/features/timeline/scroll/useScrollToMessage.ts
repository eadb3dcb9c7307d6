import { isWorkingInList } from "@kodama/ui";
import { HiddenContext, useNavigation } from "@kodama/ui/browser";
import { useContext, useEffect, useLayoutEffect, useRef, useState } from "react";
import { useChat } from "../../../chat/context";
import {
  type ConversationRef,
  conversationKey,
  leftViewpoint,
  undoneViewpoint,
  type Viewpoint,
} from "../../../chat/store/viewpoints";
import type { Row } from "../rows";
import type { ScrollView } from "./scrollAnchor";
import type { ScrollState } from "./useVirtualRows";

/** A request to jump to a message. Each request is a new object. */
export interface ScrollTarget {
  readonly seq: number;
  /** Restores a reading position: the message gets this distance from the top, and no highlight. */
  readonly top?: number;
  /** The message is the context of another view. It gets no highlight, and stays if it is on screen. */
  readonly isContext?: boolean;
}

/** The maximum number of frames to wait for the target row to render. */
const MAX_WAIT_FRAMES = 30;
const HIGHLIGHT_MS = 2_500;
const HIGHLIGHT_COLOR = "color-mix(in oklab, var(--moss) 18%, transparent)";

/**
 * Returns the jump target and its setter. Each navigation to a message's URL also sets it. The first
 * of these applies: the view that Undo restores, the reading position in the history entry, `seq`, the
 * first message of the thread that is open beside the room, and where the user left the conversation.
 */
export function useScrollTarget(
  conversation: ConversationRef,
  seq: number | undefined,
  threadSeq?: number,
) {
  const chat = useChat();
  const { savedPosition, onRevisit, currentRoute } = useNavigation();
  const isHidden = useContext(HiddenContext);
  const key = conversationKey(conversation);
  const saved = () => (isHidden ? undefined : savedPosition(key));
  const undone = () => targetAt(isHidden ? undefined : undoneViewpoint(chat, key));
  const left = () => targetAt(leftViewpoint(chat, conversation, currentRoute().page === "inbox"));
  const linked = (): ScrollTarget | null => {
    if (seq !== undefined) {
      return { seq };
    }
    return threadSeq === undefined ? null : { seq: threadSeq, isContext: true };
  };
  const requested = (): ScrollTarget | null => {
    const position = saved();
    return position ? { seq: Number(position.key), top: position.top } : linked();
  };
  // A room that was read to its end opens at the messages that have arrived since.
  const initial = () =>
    undone() ?? (seq === undefined && saved()?.isAtNewest ? null : (requested() ?? left()));
  const [target, setTarget] = useState(initial);
  const [last, setLast] = useState({ seq, threadSeq, isHidden });
  let current = target;
  if (last.isHidden !== isHidden) {
    current = initial();
  } else if (last.seq !== seq) {
    current = undone() ?? requested() ?? target;
  } else if (last.threadSeq !== threadSeq && !saved()) {
    current = linked() ?? target;
  }
  if (last.isHidden !== isHidden || last.seq !== seq || last.threadSeq !== threadSeq) {
    setLast({ seq, threadSeq, isHidden });
    setTarget(current);
  }
  useEffect(
    () => (seq === undefined || isHidden ? undefined : onRevisit(() => setTarget({ seq }))),
    [seq, isHidden, onRevisit],
  );
  return [current, setTarget] as const;
}

function targetAt(viewpoint: Viewpoint | undefined): ScrollTarget | null {
  return viewpoint ? { seq: viewpoint.seq, top: viewpoint.top } : null;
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
  onLoadAround: (target: ScrollTarget) => Promise<void>,
): void {
  const [loaded, setLoaded] = useState<ScrollTarget | null>(null);
  const [reached, setReached] = useState<ScrollTarget | null>(null);
  const frame = useRef(0);
  const key = keyOf(target, rows ?? []);
  useEffect(() => {
    if (target && key === undefined && rows && target !== loaded && target !== reached) {
      setLoaded(target);
      void onLoadAround(target);
    }
  }, [target, key, rows, loaded, reached, onLoadAround]);
  useLayoutEffect(() => {
    const now = list();
    if (target && key !== undefined && target !== reached && now) {
      setReached(target);
      if (target.isContext && isOnScreen(key, now)) {
        return;
      }
      anchor.toRow(key, now, target.top);
      cancelAnimationFrame(frame.current);
      if (target.top === undefined && !target.isContext) {
        frame.current = requestAnimationFrame(() => show(target.seq, MAX_WAIT_FRAMES, frame));
      } else {
        anchor.arrived(now);
      }
    }
  }, [target, key, reached, anchor, list]);
  useEffect(() => () => cancelAnimationFrame(frame.current), []);
}

function isOnScreen(key: string, { rows, offset, viewport }: ScrollView): boolean {
  return rows.some((row) => row.key === key && row.end > offset && row.start < offset + viewport);
}

/** Focuses a message, for its shortcuts and for screen readers, and highlights it briefly. */
export function highlight(message: HTMLElement): void {
  if (!isWorkingInList()) {
    message.focus({ preventScroll: true });
  }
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
