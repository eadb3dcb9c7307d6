import type { Thread, ThreadView } from "@kodama/client";
import { useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from "react";
import { usePageActive } from "../../browser/page";
import { useChat } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import {
  highlight,
  type ScrollTarget,
  useScrollTarget,
} from "../timeline/scroll/useScrollToMessage";
import { ThreadScroll } from "./threadScroll";

/** A sentinel `seq` for the end of the thread. */
const END = Number.POSITIVE_INFINITY;

/**
 * Positions a thread's list. It opens at the reply `seq`, else at the first unread reply, else at
 * the end. It jumps to requested replies, loads newer ones near the bottom, and reports the newest
 * visible one.
 */
export function useThreadPosition({
  thread,
  view,
  seq,
  onRead,
}: {
  readonly thread: Thread;
  readonly view: ThreadView;
  readonly seq: number | undefined;
  readonly onRead: (seq: number) => void;
}) {
  const t = useT();
  const chat = useChat();
  const attended = usePageActive();
  const list = useRef<HTMLDivElement>(null);
  const scroll = useRef<ThreadScroll>(null);
  const [atEnd, setAtEnd] = useState(true);
  const [scrollTarget, setScrollTarget] = useScrollTarget(seq);
  /** The last jump target whose window was requested, loaded and scrolled to, respectively. */
  const requested = useRef<ScrollTarget>(null);
  const [loaded, setLoaded] = useState<ScrollTarget | null>(null);
  const reached = useRef<ScrollTarget>(null);
  const reported = useRef(0);

  const sent = view.pending.at(-1);
  const [sentAtMs, setSentAtMs] = useState(sent?.createdAtMs ?? 0);
  if (sent && sent.createdAtMs > sentAtMs) {
    setSentAtMs(sent.createdAtMs);
    setScrollTarget({ seq: END });
  }

  const open = (position: ThreadScroll) => {
    const line = list.current?.querySelector<HTMLElement>("[data-testid=new-line]");
    if (line) {
      position.to(line, "top");
    } else if (!view.hasAfter) {
      position.toEnd();
    }
  };

  const goTo = (target: ScrollTarget, position: ThreadScroll) => {
    const message = list.current?.querySelector<HTMLElement>(`[data-seq="${target.seq}"]`);
    const isEnd = target.seq === END;
    const isHere = message || (isEnd && !view.hasAfter);
    // A window that is still loading for an earlier target would replace the present one.
    const isMoving = requested.current !== loaded && requested.current !== target;
    if ((!isHere || isMoving) && loaded !== target) {
      if (requested.current !== target) {
        requested.current = target;
        const loading = isEnd ? thread.loadNewest() : thread.loadAround(target.seq);
        void loading.then(() => requested.current === target && setLoaded(target));
      }
      return;
    }
    reached.current = target;
    if (message) {
      position.to(message, "middle");
      highlight(message);
    } else if (isEnd) {
      position.toEnd();
    }
    if (!isHere) {
      chat.notify(t(view.error ? "history.failed" : "message.gone"));
    }
  };

  const update = useEffectEvent(() => {
    if (!list.current) {
      return;
    }
    const isOpening = scroll.current === null;
    scroll.current ??= new ThreadScroll(list.current, thread.rootSeq);
    const position = scroll.current;
    position.hasAfter = view.hasAfter;
    if (isOpening) {
      open(position);
    }
    position.update();
    if (scrollTarget && reached.current !== scrollTarget) {
      goTo(scrollTarget, position);
    }
    if (reached.current !== scrollTarget) {
      return; // What is on screen now is about to be replaced.
    }
    setAtEnd(position.atEnd);
    if (!view.error && position.below < list.current.clientHeight) {
      void thread.loadAfter();
    }
    const seen = position.newestSeen;
    if (attended && seen > reported.current) {
      reported.current = seen;
      onRead(seen);
    }
  });

  useLayoutEffect(() => update());
  useEffect(() => {
    const element = list.current;
    const changed = () => update();
    // Images, quotes and formatted text change the height after rendering.
    const observer = new ResizeObserver(changed);
    for (const observed of element ? [element, ...element.children] : []) {
      observer.observe(observed);
    }
    element?.addEventListener("scroll", changed);
    return () => {
      observer.disconnect();
      element?.removeEventListener("scroll", changed);
    };
  }, []);

  return {
    /** For the scrolling element, which has one child. */
    list,
    atEnd,
    goTo: (to: number) => setScrollTarget({ seq: to }),
    goToEnd: () => setScrollTarget({ seq: END }),
  };
}
