import type { Room, TimelineView } from "@kodama/client";
import { useEffect, useMemo, useState, useSyncExternalStore } from "react";
import { useChat, useChatState } from "../../chat/context";
import { EventLog } from "./eventLog";
import type { TimelineEvent } from "./rows";

/**
 * Returns the membership events and ephemeral bot responses for the loaded messages. Events are
 * fetched with the first page, again when the member count or name changes, and once more if the
 * user scrolls far back.
 */
export function useRoomEvents(room: Room, view: TimelineView): readonly TimelineEvent[] {
  const { client } = useChat();
  const [log] = useState(() => new EventLog((range) => client.api.events(room.roomId, range)));
  const first = view.messages[0]?.seq;
  // Direct rooms have no membership events.
  const requested = first !== undefined && room.roomType !== "direct";
  // biome-ignore lint/correctness/useExhaustiveDependencies: these tell that something has happened
  useEffect(() => {
    if (requested) {
      void log.refresh();
    }
  }, [log, requested, room.membersCount, room.name]);
  useEffect(() => {
    if (requested) {
      void log.loadBackTo(first);
    }
  }, [log, requested, first]);
  const events = useSyncExternalStore(log.subscribe, log.get);
  const responses = useChatState((state) => state.commandResponses.get(room.roomId));
  // The room's latest message may be a thread-only reply.
  const last = view.hasAfter ? room.lastSeq : (view.messages.at(-1)?.seq ?? 0);
  return useMemo(
    () =>
      responses
        ? [
            ...events,
            ...responses.map((response) =>
              response.afterSeq > last ? { ...response, afterSeq: last } : response,
            ),
          ].sort((a, b) => a.afterSeq - b.afterSeq)
        : events,
    [events, responses, last],
  );
}
