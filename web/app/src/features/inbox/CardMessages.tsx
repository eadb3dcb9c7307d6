import { type Message, withChanges } from "@kodama/client";
import { type ComponentType, useSyncExternalStore } from "react";
import { CoveredContext } from "../../browser/page";
import { useChat, useChatState } from "../../chat/context";
import { handleArrowKeys } from "../messages/messageFocus";
import { findAwaitingReply } from "../timeline/awaitingReply";
import { MessageRow } from "../timeline/MessageRow";
import { RowBuilder } from "../timeline/rows";
import { type MessageSlots, MessageSlotsContext, type RoomSlotProps } from "../timeline/slots";
import { belongsTo, type Card } from "./cards";

/** The parts of a message that other features supply. */
export interface CardSlots {
  readonly room: MessageSlots;
  readonly thread: MessageSlots;
  readonly Tools: ComponentType<RoomSlotProps>;
}

const NONE: readonly never[] = [];

/** The messages of a card, with the user's pending replies and changes. Showing them marks nothing as read. */
export function CardMessages({
  card,
  cardId,
  messages: stored,
  slots,
}: {
  readonly card: Card;
  readonly cardId: string;
  readonly messages: readonly Message[];
  readonly slots: CardSlots;
}) {
  const { room, rootSeq } = card;
  const { outbox, changes, userId: selfId } = useChat().client;
  const self = useChatState((state) => state.self);
  const unsent = useSyncExternalStore(changes.pending.subscribe, changes.pending.get);
  const pending = useSyncExternalStore(outbox.subscribe, outbox.get).filter(
    (entry) =>
      belongsTo(card, entry) && !stored.some(({ clientId }) => clientId === entry.clientId),
  );
  const messages = stored.map((message) => {
    const own = unsent.filter(({ roomId, seq }) => roomId === room.roomId && seq === message.seq);
    return own.length > 0 ? withChanges(message, own, selfId) : message;
  });
  const rows = new RowBuilder().build(messages, pending, {
    selfId,
    newSince: null,
    hasBefore: true,
    events: NONE,
  });
  const awaited = findAwaitingReply(messages, pending, room, self);
  return (
    <CoveredContext value>
      <MessageSlotsContext value={rootSeq === undefined ? slots.room : slots.thread}>
        <div
          role="log"
          aria-live="off"
          aria-labelledby={`${cardId}-title`}
          onKeyDown={handleArrowKeys}
          className="px-2"
        >
          {rows.map(
            (row) =>
              row.kind === "bubble" && (
                <MessageRow
                  key={row.key}
                  row={row}
                  layout="column"
                  isRead={false}
                  readers={NONE}
                  isNewest={row.mine && row === rows.at(-1) && (row.bubble.seq ?? 0) !== rootSeq}
                  awaitsReply={awaited !== undefined && row.bubble.seq === awaited.seq}
                />
              ),
          )}
        </div>
      </MessageSlotsContext>
      <slots.Tools room={room} messages={messages} rootSeq={rootSeq} pane={`#${cardId}`} />
    </CoveredContext>
  );
}
