import type { Room, TimelineView } from "@kodama/client";
import { Button, cx, lazyComponent, Spinner } from "@kodama/ui";
import { CoveredContext, HiddenContext, usePageActive } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import {
  memo,
  Suspense,
  useCallback,
  useContext,
  useEffect,
  useMemo,
  useRef,
  useState,
} from "react";
import { useStore } from "zustand";
import { useChatState } from "../../chat/context";
import { handleArrowKeys } from "../messages/messageFocus";
import { useGoToMessage } from "../messages/navigation";
import { useSummaryDialog } from "../summaries/useSummaryDialog";
import { EmptyRoom, FloatingDay, RoomStartDivider } from "./Dividers";
import { JumpButton } from "./JumpButton";
import { useDateJump } from "./jump/useDateJump";
import { LoadFailure } from "./LoadFailure";
import { useRowLayout } from "./rowLayout";
import { type Row, RowBuilder, type TimelineEvent, UNREAD_KEY } from "./rows";
import { useAnchorOnResize, useIsWhole, useScrollOnSend, useScrollToLatest } from "./scroll/useEnd";
import { useInitialScroll, useScrollToUnread, useSkipReplies } from "./scroll/useInitialScroll";
import { useInView } from "./scroll/useInView";
import { useMayRead } from "./scroll/useMayRead";
import { useSavePosition } from "./scroll/useSavePosition";
import { useScrollListener } from "./scroll/useScrollListener";
import { keyOf, type ScrollTarget, useScrollToMessage } from "./scroll/useScrollToMessage";
import { useVirtualRows } from "./scroll/useVirtualRows";
import type { NewMessages } from "./unreadDivider";
import { useRoomEvents } from "./useRoomEvents";
import type { RoomView } from "./useTimeline";
import { useUnreadDivider } from "./useUnreadDivider";
import { VisibleRows } from "./VisibleRows";

const SkippedUnread = lazyComponent(() => import("./jump/SkippedUnread"));

export interface MessageListProps {
  readonly room: Room;
  readonly view: RoomView;
  readonly scrollTarget: ScrollTarget | null;
  readonly onLoadBefore: () => void;
  readonly onLoadAfter: () => void;
  readonly onLoadNewest: () => void;
  readonly onLoadAround: (target: ScrollTarget) => Promise<void>;
  /** Loads the messages around the read marker. */
  readonly onLoadUnread: () => Promise<void>;
  readonly onRetry: () => void;
  /** Called with the newest visible message, even if the page is not in the foreground. */
  readonly onView: (seq: number) => void;
  /** Called when a message is visible and the page is in the foreground. */
  readonly onRead: (seq: number) => void;
}

const EMPTY: TimelineView["pending"] = [];

/**
 * The virtualized message list of a room. It opens at the first unread message and follows new
 * messages while scrolled to the end, unless that would skip one. Otherwise it keeps the reading
 * position, whatever is inserted above or below.
 * Use the room's ID as `key`, so that each room gets a new list.
 */
export function MessageList(props: MessageListProps) {
  return props.view.status === "failed" ? (
    <div className="flex flex-1 items-center justify-center">
      <LoadFailure onRetry={props.onRetry} />
    </div>
  ) : (
    <List {...props} />
  );
}

function List(props: MessageListProps) {
  const { room, view, onLoadBefore, onLoadAfter, onLoadNewest, onLoadAround } = props;
  const t = useT();
  const self = useChatState((state) => state.self);
  const scroller = useRef<HTMLDivElement>(null);
  const pane = useRef<HTMLDivElement>(null);
  const layout = useRowLayout(room);
  const attended = usePageActive();
  const isHidden = useContext(HiddenContext);
  const [atEnd, setAtEnd] = useState(true);
  const [line, moveLine] = useUnreadDivider(room, view, attended && atEnd, self.userId);
  const events = useRoomEvents(room, view);
  const rows = useRows(events, view, line, self.userId);
  const ready = view.status === "ready";
  const { virtualizer, scrollState } = useVirtualRows(
    rows,
    layout,
    scroller,
    useIsWhole(view),
    attended,
    ready && line === null && props.scrollTarget === null,
    keyOf(props.scrollTarget, rows) ?? UNREAD_KEY,
  );
  const isPositioned = useInitialScroll(ready ? rows : null, props.scrollTarget, scrollState);
  const opened = isPositioned && !isHidden;
  const mayRead = useMayRead(room.roomId, scroller, {
    isOpened: opened,
    hasUnread: (view.messages.at(-1)?.seq ?? 0) > room.readSeq || !!room.mentions?.length,
    linkedSeq: props.scrollTarget?.seq,
  });
  const { inView, scheduleCheck } = useInView({
    ...props,
    scrollState,
    opened,
    attended,
    mayRead,
    onStop: moveLine,
  });
  const isAtEnd = useStore(inView, (state) => state.atEnd);
  if (isAtEnd !== atEnd) {
    setAtEnd(isAtEnd);
  }
  const onScroll = useCallback(() => {
    const list = scrollState.list();
    if (list && opened) {
      scrollState.anchor.scrolled(list);
    }
    scheduleCheck();
  }, [scrollState, opened, scheduleCheck]);
  useScrollListener(scroller, pane, onScroll);
  useSavePosition(room.roomId, opened, scrollState);
  useAnchorOnResize(scroller, scrollState);
  const toLatest = useScrollToLatest(view, scrollState, onLoadNewest);
  useScrollOnSend(view.pending.at(-1)?.clientId, toLatest);
  const responses = events.filter((event) => event.kind === "commandResponse");
  useScrollOnSend(responses.findLast((event) => "command" in event)?.number, toLatest);
  useScrollToMessage(
    isHidden ? null : props.scrollTarget,
    ready ? rows : null,
    scrollState,
    onLoadAround,
  );
  useSkipReplies(view, onLoadBefore, onLoadAfter);
  const { seeking, seek } = useScrollToUnread(scrollState, () => {
    moveLine();
    return props.onLoadUnread();
  });
  // The messages at which the list has stopped turn out to be read on another device.
  const { stoppedAt } = scrollState.anchor;
  const isReadElsewhere =
    !!stoppedAt && room.unread === 0 && room.readSeq >= (view.messages.at(-1)?.seq ?? 0);
  useEffect(() => {
    if (isReadElsewhere) {
      toLatest();
    }
  }, [isReadElsewhere, toLatest]);
  const skipsUnread = useStore(inView, (state) => state.skipsUnread) && room.unread > 0;
  // A user who is reading at the marker dismisses the rest with this button.
  const skipToLatest = useCallback(() => {
    const { newest, isReading } = inView.getState();
    if (isReading && room.unread > 0 && newest >= room.readSeq) {
      props.onRead(room.lastMessage?.seq ?? room.lastSeq);
    }
    toLatest();
  }, [inView, room, props.onRead, toLatest]);
  const goToMessage = useGoToMessage();
  const dateJump = useDateJump(room, undefined, (seq) => goToMessage(room.roomId, seq));
  const { open: summarize, dialog: summary } = useSummaryDialog(room);

  const top = scrollState.lastOffset() + 8;
  const firstShown = rows[virtualizer.getVirtualItems().find(({ end }) => end > top)?.index ?? 0];
  const isEmpty = ready && rows.length === 0 && !view.hasBefore && !view.hasAfter;
  return (
    <div
      className="relative min-h-0 flex-1"
      // A hidden list does not grow into the space of the header and the composer.
      style={{ maxHeight: (isHidden && virtualizer.scrollRect?.height) || undefined }}
    >
      {isEmpty && !isHidden && <EmptyRoom room={room} />}
      {!opened && !isEmpty && !isHidden && (
        <div className="absolute inset-0 flex items-center justify-center">
          <Spinner label={t("history.loading")} />
        </div>
      )}
      <div className="pointer-events-none absolute inset-x-2 top-2 z-10 flex flex-col items-center gap-2">
        <Suspense>
          {opened && skipsUnread && <SkippedUnread room={room} busy={seeking} onGo={seek} />}
        </Suspense>
        {opened && !isAtEnd && firstShown && (
          <FloatingDay row={firstShown} onClick={dateJump.open} />
        )}
      </div>
      <div
        ref={scroller}
        {...(!isHidden && {
          role: "log",
          "aria-live": "off",
          "aria-label": t("history.label"),
          "aria-busy": !opened && !isEmpty,
          tabIndex: 0,
          onKeyDown: handleArrowKeys,
        })}
        className={cx(
          "quiet-scroll absolute inset-0 flex flex-col contain-strict overflow-x-hidden overflow-y-auto overscroll-contain [overflow-anchor:none] focus-visible:outline-offset-[-3px]",
          // Hidden until it has scrolled to its initial position.
          !isPositioned && "opacity-0",
        )}
      >
        <div
          ref={virtualizer.containerRef}
          className="relative mx-auto mt-auto w-full max-w-column shrink-0"
        >
          {ready && rows.length > 0 && (
            <div className="absolute inset-x-0 top-0 flex h-18 items-center justify-center px-6 text-sm text-ink-faint">
              {view.hasBefore ? (
                <LoadingIndicator view={view} onLoad={onLoadBefore} />
              ) : (
                <RoomStartDivider room={room} />
              )}
            </div>
          )}
          {view.hasAfter && view.error && (
            <div className="absolute inset-x-0 bottom-0 z-10 flex justify-center pb-1 text-sm text-ink-faint">
              <LoadingIndicator view={view} onLoad={onLoadAfter} />
            </div>
          )}
          <CoveredContext.Provider value={!mayRead || !attended}>
            <VisibleRows
              room={room}
              view={view}
              layout={layout}
              rows={rows}
              events={events}
              virtualizer={virtualizer}
              scroller={scroller}
              newCount={line?.count ?? 0}
              onDayClick={dateJump.open}
              onSummarize={
                line && summarize ? () => summarize({ afterSeq: line.since - 1 }) : undefined
              }
            />
          </CoveredContext.Provider>
          <div ref={pane} className="pointer-events-none absolute inset-0 z-20" />
        </div>
      </div>
      <Suspense>{!isHidden && (dateJump.dialog ?? summary)}</Suspense>
      {opened && <JumpButton room={room} view={view} inView={inView} onJump={skipToLatest} />}
    </div>
  );
}

function useRows(
  events: readonly TimelineEvent[],
  view: TimelineView,
  line: NewMessages | null,
  selfId: string,
): readonly Row[] {
  const [builder] = useState(() => new RowBuilder());
  // Pending messages follow the latest message, so they are hidden while that is not loaded.
  const pending = view.hasAfter ? EMPTY : view.pending;
  const { messages, hasBefore } = view;
  const newSince = line?.since ?? null;
  return useMemo(
    () => builder.build(messages, pending, { selfId, newSince, hasBefore, events }),
    [builder, messages, pending, hasBefore, events, selfId, newSince],
  );
}

/** A spinner while more history loads, or a retry button after a failure. */
const LoadingIndicator = memo(function More({
  view,
  onLoad,
}: {
  readonly view: TimelineView;
  readonly onLoad: () => void;
}) {
  const t = useT();
  const isOnline = useChatState(({ connection }) => connection.status === "online");
  if (view.error && !isOnline) {
    return <p className="self-end pb-2">{t("history.offline.more")}</p>;
  }
  return view.error ? (
    <Button kind="quiet" className="self-end" onClick={onLoad}>
      {`${t("history.failed")} ${t("app.retry")}`}
    </Button>
  ) : (
    // An animation costs CPU time in every frame, even outside the viewport.
    view.loadingBefore && <Spinner label={t("history.loading")} />
  );
});
