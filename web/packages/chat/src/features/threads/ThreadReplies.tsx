import type { Message, Room, Thread, ThreadView } from "@kodama/client";
import { Button } from "@kodama/ui";
import { CoveredContext } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { ArrowDown } from "lucide-react";
import { Suspense, useMemo, useState } from "react";
import { useChat, useChatState } from "../../chat/context";
import { useServerList } from "../../chat/store/serverList";
import { findThread } from "../../chat/store/threads";
import { handleArrowKeys } from "../messages/messageFocus";
import { type GoToMessage, GoToMessageContext, useGoToMessage } from "../messages/navigation";
import { findAwaitingReply } from "../timeline/awaitingReply";
import { BubbleSizer, BubbleSizerContext } from "../timeline/bubbleSizer";
import CommandResponseRow from "../timeline/CommandResponseRow";
import { DayDivider, UnreadDivider } from "../timeline/Dividers";
import SkippedUnread from "../timeline/jump/SkippedUnread";
import { useDateJump } from "../timeline/jump/useDateJump";
import { MessageRow } from "../timeline/MessageRow";
import { useRowLayout } from "../timeline/rowLayout";
import { type Row, RowBuilder } from "../timeline/rows";
import { useWithResponses } from "../timeline/useRoomEvents";
import { useThreadPosition } from "./useThreadPosition";

/** The scrolling list of a thread: its first message and the loaded replies. */
export function ThreadReplies({
  room,
  thread,
  view,
  messages,
  seq,
  readSeq,
  onRead,
}: {
  readonly room: Room;
  readonly thread: Thread;
  readonly view: ThreadView;
  /** The first message and the replies. */
  readonly messages: readonly Message[];
  readonly seq: number | undefined;
  readonly readSeq: number | undefined;
  readonly onRead: (seq: number) => void;
}) {
  const t = useT();
  const layout = useRowLayout(room);
  const [sizer] = useState(() => new BubbleSizer());
  const { root, replies, newCount } = useRows(room, thread, view, readSeq);
  const followed = useServerList(useChat().threads.list, (all) =>
    findThread(all, room.roomId, thread.rootSeq),
  );
  const { list, atEnd, isReadable, skipsUnread, goTo, goToUnread, goToEnd } = useThreadPosition({
    thread,
    view,
    seq,
    followed,
    onRead: (to) => room.role !== null && onRead(to),
  });
  const dateJump = useDateJump(room, thread.rootSeq, goTo);
  const goToRoom = useGoToMessage();
  const go: GoToMessage = (roomId, to) =>
    messages.some((message) => message.seq === to) ? goTo(to) : goToRoom(roomId, to);
  const self = useChatState((state) => state.self);
  const requested = useMemo(
    () => (view.hasAfter ? undefined : findAwaitingReply(messages, view.pending, room, self)),
    [messages, view, room, self],
  );
  const newestOwn = replies.findLast((row) => row.kind === "bubble" && row.mine)?.key;
  const show = (row: Row) => {
    switch (row.kind) {
      case "day":
        return <DayDivider key={row.key} at={row.at} onClick={dateJump.open} />;
      case "new":
        return <UnreadDivider key={row.key} count={newCount} />;
      case "event":
      case "expiredRoot":
        return null;
      case "commandResponse":
        return (
          <CommandResponseRow
            key={row.key}
            roomId={room.roomId}
            response={row.response}
            layout={layout}
          />
        );
      case "bubble":
        return (
          <MessageRow
            key={row.key}
            row={row}
            layout={layout}
            isRead={false}
            readers={NONE}
            isNewest={row.key === newestOwn}
            awaitsReply={requested !== undefined && row.bubble.seq === requested.seq}
          />
        );
    }
  };
  const count = view.root?.replies?.count ?? (view.root ? view.messages.length : 0);
  return (
    <div className="relative flex min-h-0 flex-1 flex-col">
      {skipsUnread && followed && (
        <div className="pointer-events-none absolute inset-x-2 top-2 z-10 flex justify-center">
          <SkippedUnread room={room} thread={followed} onGo={() => void goToUnread()} />
        </div>
      )}
      <Suspense>{dateJump.dialog}</Suspense>
      <div
        ref={list}
        role="log"
        aria-live="off"
        aria-label={t("thread.label")}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: it must scroll by keyboard
        tabIndex={0}
        onKeyDown={handleArrowKeys}
        className="quiet-scroll min-h-0 flex-1 overflow-x-hidden overflow-y-auto overscroll-contain [overflow-anchor:none] focus-visible:outline-offset-[-3px]"
      >
        <div className="mx-auto max-w-column px-2 pb-3 md:px-3">
          <GoToMessageContext.Provider value={go}>
            <BubbleSizerContext.Provider value={layout === "column" ? null : sizer}>
              <CoveredContext.Provider value={!isReadable}>
                {root.map(show)}
              </CoveredContext.Provider>
              {!view.root && <p className="p-2 text-sm text-ink-faint">{t("thread.expired")}</p>}
              {count > 0 && (
                <p className="flex items-center gap-3 px-2 py-2 text-fine font-semibold text-ink-faint after:h-px after:flex-1 after:bg-line">
                  {t("thread.replies", { count })}
                </p>
              )}
              {view.hasBefore && (
                <p className="flex justify-center py-1">
                  <Button
                    size="small"
                    busy={view.loadingBefore}
                    onClick={() => void thread.loadBefore()}
                  >
                    {t("thread.earlier")}
                  </Button>
                </p>
              )}
              <CoveredContext.Provider value={!isReadable}>
                {replies.map(show)}
              </CoveredContext.Provider>
              {view.hasAfter && (
                <p className="flex justify-center py-1">
                  <Button
                    size="small"
                    busy={view.loadingAfter}
                    onClick={() => void thread.loadAfter()}
                  >
                    {t("thread.later")}
                  </Button>
                </p>
              )}
            </BubbleSizerContext.Provider>
          </GoToMessageContext.Provider>
        </div>
      </div>
      {!atEnd && (
        <button
          type="button"
          onClick={goToEnd}
          aria-label={t("thread.latest")}
          title={t("thread.latest")}
          className="rise absolute inset-e-3 bottom-2 z-10 inline-flex size-9 items-center justify-center rounded-full bg-surface text-ink shadow-raised hover:bg-hover max-md:size-11"
        >
          <ArrowDown size={18} aria-hidden="true" />
        </button>
      )}
    </div>
  );
}

const NONE: readonly never[] = [];

/** Builds the rows of the first message and of the replies, with a line before the first unread one. */
function useRows(
  room: Room,
  { roomId, rootSeq }: Thread,
  view: ThreadView,
  readSeq: number | undefined,
) {
  const { root, messages, pending, hasBefore, hasAfter } = view;
  const { threads } = useChat();
  const [unreadAtOpening] = useState(
    () => findThread(threads.list.items, roomId, rootSeq)?.unread ?? 0,
  );
  const selfId = useChatState((state) => state.self.userId);
  const [builders] = useState(() => [new RowBuilder(), new RowBuilder()] as const);
  // The lowest marker since the thread opened, so that the line does not move while reading.
  const [opened, setOpened] = useState(readSeq);
  if (readSeq !== undefined && (opened === undefined || readSeq < opened)) {
    setOpened(readSeq);
  }
  const unread = messages.filter(
    ({ userId, seq, messageType }) =>
      userId !== selfId && messageType !== "deleted" && seq > (opened ?? seq),
  );
  // If earlier replies are not loaded, the first unread one may be among them.
  const isFirstKnown = !hasBefore || (messages[0]?.seq ?? 0) <= (opened ?? 0);
  const newSince = isFirstKnown ? (unread[0]?.seq ?? null) : null;
  const events = useWithResponses(NONE, room, view, rootSeq);
  const settings = { selfId, events: NONE };
  return {
    root: builders[0].build(root ? [root] : NONE, NONE, {
      ...settings,
      hasBefore: false,
      newSince: null,
    }),
    replies: builders[1].build(messages, pending, { ...settings, newSince, hasBefore, events }),
    newCount: Math.max(unread.length, hasAfter ? unreadAtOpening : 0),
  };
}
