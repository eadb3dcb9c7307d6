import type { Member, Room, TimelineView } from "@kodama/client";
import { lazyComponent } from "@kodama/ui";
import { type RefObject, Suspense, useEffect, useMemo, useRef, useState } from "react";
import { useChatState } from "../../chat/context";
import { NO_MEMBERS, ReadCounter, SMALL_ROOM } from "../../chat/store/members";
import { findAwaitingReply } from "./awaitingReply";
import { BubbleSizer, BubbleSizerContext } from "./bubbleSizer";
import { DayDivider, UnreadDivider } from "./Dividers";
import { EventLine } from "./EventLine";
import { MessageRow } from "./MessageRow";
import { type ReadersAt, readersAt, withoutNewcomers } from "./readers";
import type { RowLayout } from "./rowLayout";
import type { Row, TimelineEvent } from "./rows";
import type { VirtualRows } from "./scroll/useVirtualRows";

const ExpiredRoot = lazyComponent(() => import("./embeds/ExpiredRoot"));
const CommandResponseRow = lazyComponent(() => import("./CommandResponseRow"));

const NO_USERS: readonly Member[] = [];

/** Renders the rows in and near the viewport. */
export function VisibleRows({
  room,
  view,
  layout,
  rows,
  events,
  virtualizer,
  scroller,
  newCount,
  onDayClick,
  onSummarize,
}: {
  readonly room: Room;
  readonly view: TimelineView;
  readonly layout: RowLayout;
  readonly rows: readonly Row[];
  readonly events: readonly TimelineEvent[];
  readonly virtualizer: VirtualRows;
  readonly scroller: RefObject<HTMLElement | null>;
  /** The count shown on the unread divider. */
  readonly newCount: number;
  readonly onDayClick: (day: Date) => void;
  /** Summarizes the messages after the unread divider, if a model is available. */
  readonly onSummarize: (() => void) | undefined;
}) {
  const sizer = useBubbleSizing(layout, scroller);
  const { readers, at } = useReaders(room, view, events);
  const requested = useAwaitingReply(room, view);
  const newestOwn = rows.findLast((row) => row.kind === "bubble" && row.mine)?.key;
  const show = (row: Row) => {
    switch (row.kind) {
      case "day":
        return <DayDivider at={row.at} onClick={onDayClick} />;
      case "expiredRoot":
        return (
          <Suspense>
            <ExpiredRoot roomId={room.roomId} rootSeq={row.rootSeq} />
          </Suspense>
        );
      case "new":
        return <UnreadDivider count={newCount} onSummarize={onSummarize} />;
      case "event":
        return <EventLine events={row.events} />;
      case "commandResponse":
        return (
          <Suspense>
            <CommandResponseRow roomId={room.roomId} response={row.response} layout={layout} />
          </Suspense>
        );
      case "bubble": {
        const { seq } = row.bubble;
        return (
          <MessageRow
            row={row}
            layout={layout}
            isRead={row.mine && seq !== undefined && readers.of(seq) > 0}
            readers={(seq !== undefined && at.get(seq)) || NO_USERS}
            isNewest={row.key === newestOwn}
            awaitsReply={seq !== undefined && seq === requested}
          />
        );
      }
    }
  };
  return (
    <BubbleSizerContext.Provider value={sizer}>
      {virtualizer.getVirtualItems().map((item) => {
        const row = rows[item.index];
        return (
          row && (
            <div
              key={item.key}
              ref={virtualizer.measureElement}
              data-index={item.index}
              className="absolute inset-s-0 w-full px-4 contain-layout max-md:px-2"
            >
              {show(row)}
            </div>
          )
        );
      })}
    </BubbleSizerContext.Provider>
  );
}

/** Returns the message that awaits the user's reply, if all later messages are loaded. */
function useAwaitingReply(
  { roomType }: Room,
  { messages, pending, hasAfter }: TimelineView,
): number | undefined {
  const self = useChatState((state) => state.self);
  return useMemo(
    () => (hasAfter ? undefined : findAwaitingReply(messages, pending, { roomType }, self)?.seq),
    [messages, pending, hasAfter, roomType, self],
  );
}

/** Shrinks bubbles to fit their text, and refits them when the list is resized. */
function useBubbleSizing(
  layout: RowLayout,
  scroller: RefObject<HTMLElement | null>,
): BubbleSizer | null {
  const [sizer] = useState(() => new BubbleSizer());
  useEffect(() => {
    const observer = new ResizeObserver(() => sizer.refit());
    if (scroller.current) {
      observer.observe(scroller.current);
    }
    return () => observer.disconnect();
  }, [sizer, scroller]);
  return layout === "column" ? null : sizer;
}

function useReaders(
  room: Room,
  { messages, hasAfter }: TimelineView,
  events: readonly TimelineEvent[],
): { readonly readers: ReadCounter; readonly at: ReadersAt } {
  const selfId = useChatState((state) => state.self.userId);
  const all = useChatState((state) => state.members.get(room.roomId)) ?? NO_MEMBERS;
  const members = useMemo(() => withoutNewcomers(all, events), [all, events]);
  const before = useRef<ReadersAt>(undefined);
  const readers = useMemo(() => new ReadCounter(members, selfId), [members, selfId]);
  const visibleMembers = room.membersCount <= SMALL_ROOM ? members : NO_MEMBERS;
  const at = useMemo(
    () => readersAt(visibleMembers, selfId, messages, !hasAfter, before.current),
    [visibleMembers, selfId, messages, hasAfter],
  );
  useEffect(() => {
    before.current = at;
  });
  return { readers, at };
}
