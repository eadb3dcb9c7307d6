import type { Member, Room, TimelineView } from "@kodama/client";
import { type RefObject, Suspense, useEffect, useMemo, useRef, useState } from "react";
import { useChatState } from "../../chat/context";
import { NO_MEMBERS, Readers } from "../../chat/store/members";
import { later } from "../../ui/lazy";
import { askedIn } from "./awaitingReply";
import { Hug, HugContext } from "./bubbleSizer";
import { DayLine, NewMessagesLine } from "./Dividers";
import { EventLine } from "./EventLine";
import { MessageRow } from "./MessageRow";
import { type ReadersAt, readersAt, withoutNewcomers } from "./readers";
import type { Look } from "./rowLayout";
import type { Happening, Row } from "./rows";
import type { RowsOnPage } from "./scroll/useVirtualRows";

const ToldLine = later(() => import("./CommandResponseRow"));

/** Up to how many members everybody is told who has read what. */
const SMALL_GROUP = 50;
const NOBODY: readonly Member[] = [];

/** The rows that are near the screen. */
export function ListRows({
  room,
  view,
  look,
  rows,
  events,
  virtualizer,
  scroller,
  newCount,
}: {
  readonly room: Room;
  readonly view: TimelineView;
  readonly look: Look;
  readonly rows: readonly Row[];
  readonly events: readonly Happening[];
  readonly virtualizer: RowsOnPage;
  readonly scroller: RefObject<HTMLElement | null>;
  /** How many messages the line of new ones announces. */
  readonly newCount: number;
}) {
  const hug = useHugging(look, scroller);
  const { readers, at } = useReaders(room, view, events);
  const asked = useAsked(room, view);
  const newestOwn = rows.findLast((row) => row.kind === "bubble" && row.mine)?.key;
  const show = (row: Row) => {
    switch (row.kind) {
      case "day":
        return <DayLine at={row.at} />;
      case "new":
        return <NewMessagesLine count={newCount} />;
      case "event":
        return <EventLine events={row.events} />;
      case "told":
        return (
          <Suspense>
            <ToldLine roomId={room.roomId} told={row.told} look={look} />
          </Suspense>
        );
      case "bubble": {
        const { seq } = row.bubble;
        return (
          <MessageRow
            row={row}
            look={look}
            isRead={row.mine && seq !== undefined && readers.of(seq) > 0}
            readers={(seq !== undefined && at.get(seq)) || NOBODY}
            isNewest={row.key === newestOwn}
            isAsked={seq !== undefined && seq === asked}
          />
        );
      }
    }
  };
  return (
    <HugContext value={hug}>
      {virtualizer.getVirtualItems().map((item) => {
        const row = rows[item.index];
        return (
          row && (
            <div
              key={item.key}
              ref={virtualizer.measureElement}
              data-index={item.index}
              className="absolute left-0 w-full px-4 contain-layout max-md:px-2"
            >
              {show(row)}
            </div>
          )
        );
      })}
    </HugContext>
  );
}

/** The message that waits for a word of the reader, where what came after it is here too. */
function useAsked(
  { roomType }: Room,
  { messages, pending, hasAfter }: TimelineView,
): number | undefined {
  const self = useChatState((state) => state.self);
  return useMemo(
    () => (hasAfter ? undefined : askedIn(messages, pending, { roomType }, self)?.seq),
    [messages, pending, hasAfter, roomType, self],
  );
}

/** Bubbles that fit their text, also when a panel or the window takes width away. */
function useHugging(look: Look, scroller: RefObject<HTMLElement | null>): Hug | null {
  const [hug] = useState(() => new Hug());
  useEffect(() => {
    const observer = new ResizeObserver(() => hug.refit());
    if (scroller.current) {
      observer.observe(scroller.current);
    }
    return () => observer.disconnect();
  }, [hug, scroller]);
  return look === "column" ? null : hug;
}

function useReaders(
  room: Room,
  { messages, hasAfter }: TimelineView,
  events: readonly Happening[],
): { readonly readers: Readers; readonly at: ReadersAt } {
  const selfId = useChatState((state) => state.self.userId);
  const all = useChatState((state) => state.members.get(room.roomId)) ?? NO_MEMBERS;
  const members = useMemo(() => withoutNewcomers(all, events), [all, events]);
  const before = useRef<ReadersAt>(undefined);
  const readers = useMemo(() => new Readers(members, selfId), [members, selfId]);
  const told = room.membersCount <= SMALL_GROUP ? members : NO_MEMBERS;
  const at = useMemo(
    () => readersAt(told, selfId, messages, !hasAfter, before.current),
    [told, selfId, messages, hasAfter],
  );
  useEffect(() => {
    before.current = at;
  });
  return { readers, at };
}
