import type { FollowedThread, Thread, ThreadView } from "@kodama/client";
import { usePageActive, useStableCallback } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { useEffect, useLayoutEffect, useRef, useState } from "react";
import { useChat } from "../../chat/context";
import { conversationKey, recordViewpoint } from "../../chat/store/viewpoints";
import { ReadProgress } from "../timeline/scroll/readProgress";
import { useMayRead } from "../timeline/scroll/useMayRead";
import {
  highlight,
  type ScrollTarget,
  useScrollTarget,
} from "../timeline/scroll/useScrollToMessage";
import { ThreadScroll } from "./threadScroll";

/** A sentinel `seq` for the end of the thread. */
const END = Number.POSITIVE_INFINITY;

/**
 * Positions a thread's list. It opens at the reply `seq`, else where the user left it, else at the
 * first unread reply, else at the end. It jumps to requested replies, loads newer ones near the
 * bottom, and reports how far the user has seen them without a gap.
 */
export function useThreadPosition({
  thread,
  view,
  seq,
  followed,
  onRead,
}: {
  readonly thread: Thread;
  readonly view: ThreadView;
  readonly seq: number | undefined;
  readonly followed: FollowedThread | undefined;
  readonly onRead: (seq: number) => void;
}) {
  const t = useT();
  const chat = useChat();
  const attended = usePageActive();
  const list = useRef<HTMLDivElement>(null);
  const scroll = useRef<ThreadScroll>(null);
  const [atEnd, setAtEnd] = useState(true);
  const conversation = { roomId: thread.roomId, root: thread.rootSeq };
  const key = conversationKey(conversation);
  const [scrollTarget, setScrollTarget] = useScrollTarget(conversation, seq);
  const mayRead = useMayRead(key, list, { isOpened: true, hasUnread: true, linkedSeq: seq });
  /** The last jump target whose window was requested, loaded and scrolled to, respectively. */
  const requested = useRef<ScrollTarget>(null);
  const [loaded, setLoaded] = useState<ScrollTarget | null>(null);
  const reached = useRef<ScrollTarget>(null);
  const reported = useRef(0);
  /** The replies up to this one may scroll out of view while the list follows its end. */
  const passedSeq = useRef(END);
  const isReading = useRef(false);
  const frame = useRef(0);
  const [progress] = useState(() => new ReadProgress());
  const [skipsUnread, setSkipsUnread] = useState(false);
  const [hasUnseen, setHasUnseen] = useState(false);
  useLayoutEffect(() => chat.reads.openThread(thread.roomId, thread.rootSeq), [chat, thread]);

  const keptSeq = hasUnseen ? followed?.readSeq : undefined;
  useEffect(
    () =>
      keptSeq === undefined
        ? undefined
        : chat.reads.keepThreadMarker(thread.roomId, thread.rootSeq, keptSeq),
    [chat, thread, keptSeq],
  );

  const sent = view.pending.at(-1);
  const [sentAtMs, setSentAtMs] = useState(sent?.createdAtMs ?? 0);
  if (sent && sent.createdAtMs > sentAtMs) {
    setSentAtMs(sent.createdAtMs);
    setScrollTarget({ seq: END });
  }

  const open = (position: ThreadScroll) => {
    const line = list.current?.querySelector<HTMLElement>("[data-testid=new-line]");
    if (line) {
      position.to(line, 0);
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
      position.to(message, target.top);
    } else if (isEnd) {
      position.toEnd();
    }
    if (target.top !== undefined) {
      return;
    }
    if (message) {
      highlight(message);
    }
    if (!isHere) {
      chat.notify(t(view.error ? "history.failed" : "message.gone"));
    }
  };

  const report = useStableCallback(() => {
    const seen = (reached.current === scrollTarget && scroll.current?.seen) || [];
    const [oldest, newest] = [seen[0], seen.at(-1)];
    const middle = scroll.current?.middle;
    if (!oldest || !newest || !middle) {
      return;
    }
    const isAtEnd = !!scroll.current?.atEnd;
    recordViewpoint(chat, key, { ...middle, newest, isAtEnd, readSeq: followed?.readSeq ?? 0 });
    passedSeq.current = Math.max(passedSeq.current, attended ? newest : (followed?.readSeq ?? 0));
    const selfId = chat.client.userId;
    const jump = scrollTarget;
    // A thread that the user does not follow has no unread replies.
    const now = followed
      ? progress.update({ view, marker: followed, selfId, oldest, newest, jump, attended })
      : { readSeq: newest, skipsUnread: false, isReading: false };
    isReading.current = now.isReading;
    setSkipsUnread(now.skipsUnread && !!followed?.unread);
    setHasUnseen(!!followed?.unread && (now.skipsUnread || !isAtEnd));
    if (attended && mayRead && now.readSeq !== reported.current) {
      reported.current = now.readSeq;
      onRead(now.readSeq);
    }
  });

  const update = useStableCallback(() => {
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
    const selfId = chat.client.userId;
    const lastSeq = view.messages.at(-1)?.seq ?? 0;
    position.unseenSeq = view.messages.find(
      ({ seq, userId }) => seq > passedSeq.current && seq < lastSeq && userId !== selfId,
    )?.seq;
    const wasFollowing = position.atEnd && !isOpening && reached.current === scrollTarget;
    position.update();
    if (!wasFollowing) {
      passedSeq.current = lastSeq;
    }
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
    // Only a painted frame counts as seen, and the list can render several times before one.
    cancelAnimationFrame(frame.current);
    frame.current = requestAnimationFrame(() => report());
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
      cancelAnimationFrame(frame.current);
      observer.disconnect();
      element?.removeEventListener("scroll", changed);
    };
  }, []);

  return {
    /** For the scrolling element, which has one child. */
    list,
    atEnd,
    isReadable: attended && mayRead,
    goTo: (to: number) => setScrollTarget({ seq: to }),
    skipsUnread,
    goToUnread: async () => {
      const readSeq = Math.max(followed?.readSeq ?? 0, thread.rootSeq);
      await thread.loadAround(readSeq);
      const { messages, error } = thread.get();
      const first = messages.find((reply) => reply.seq > readSeq);
      if (error) {
        chat.notify(t("history.failed"));
      } else if (first) {
        chat.reads.openThread(thread.roomId, thread.rootSeq);
        setScrollTarget({ seq: first.seq });
      }
    },
    goToEnd: () => {
      // A user who is reading at the marker dismisses the rest with this button.
      if (followed && isReading.current && (scroll.current?.seen.at(-1) ?? 0) >= followed.readSeq) {
        onRead(followed.message.replies?.lastSeq ?? 0);
      }
      setScrollTarget({ seq: END });
    },
  };
}
