import type { Room, TimelineView } from "@kodama/client";
import { useEffect, useMemo, useState, useSyncExternalStore } from "react";
import { useChat, useChatState } from "../../chat/context";
import { perChat } from "../../chat/perChat";
import { EventLog } from "./eventLog";
import type { TimelineEvent } from "./rows";

/** In larger rooms, the server sends no `room` frame when another user joins or leaves. */
const MAX_NOTIFIED_MEMBERS = 1_000;

/** The event logs of the rooms that have been opened, by room. */
const logsOf = perChat(({ client }) => {
  const logs = new Map<string, EventLog>();
  client.on("room", ({ roomId }) => logs.get(roomId)?.invalidate());
  client.on("restored", ({ roomId }) => logs.delete(roomId));
  return logs;
});

/**
 * Returns the membership events and ephemeral bot responses for the loaded messages. Events are
 * fetched with the first page and cached. They are fetched again when the member count or name
 * changes, after a reconnect, and once more if the user scrolls far back.
 */
export function useRoomEvents(room: Room, view: TimelineView): readonly TimelineEvent[] {
  const chat = useChat();
  const { roomId, membersCount, name } = room;
  const [log] = useState(() => {
    const logs = logsOf(chat);
    const log = logs.get(roomId) ?? new EventLog((range) => chat.client.api.events(roomId, range));
    logs.set(roomId, log);
    return log;
  });
  const connects = useChatState((state) => state.connects);
  const first = view.messages[0]?.seq;
  // Direct rooms have no membership events.
  const requested = first !== undefined && room.roomType !== "direct";
  useEffect(() => {
    if (requested) {
      void log.refresh(
        membersCount > MAX_NOTIFIED_MEMBERS ? undefined : `${connects} ${membersCount} ${name}`,
      );
    }
  }, [log, requested, connects, membersCount, name]);
  useEffect(() => {
    if (requested) {
      void log.loadBackTo(first);
    }
  }, [log, requested, first]);
  const events = useSyncExternalStore(log.subscribe, log.get);
  return useWithResponses(events, room, view);
}

/** Merges the bots' ephemeral responses in a room, or in one of its threads, into `events`. */
export function useWithResponses(
  events: readonly TimelineEvent[],
  room: Room,
  view: TimelineView,
  rootSeq?: number,
): readonly TimelineEvent[] {
  const responses = useChatState((state) => state.commandResponses.get(room.roomId));
  // The room's latest message may be a thread-only reply.
  const last = view.hasAfter ? room.lastSeq : (view.messages.at(-1)?.seq ?? 0);
  return useMemo(
    () =>
      responses
        ? [
            ...events,
            ...responses
              .filter(({ threadSeq }) => threadSeq === rootSeq)
              .map((response) =>
                response.afterSeq > last ? { ...response, afterSeq: last } : response,
              ),
          ].sort((a, b) => a.afterSeq - b.afterSeq)
        : events,
    [events, responses, last, rootSeq],
  );
}
