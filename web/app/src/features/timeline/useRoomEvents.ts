import type { Room, TimelineView } from "@kodama/client";
import { useEffect, useMemo, useState, useSyncExternalStore } from "react";
import { useChat, useChatState } from "../../chat/context";
import { EventLog } from "./eventLog";
import type { TimelineEvent } from "./rows";

/**
 * Who came and went among the messages that are here, and what programs told this person alone. Asked for with the first page, again when the
 * room's members or name are others than before, and once more by who reads far back.
 */
export function useRoomEvents(room: Room, view: TimelineView): readonly TimelineEvent[] {
  const { client } = useChat();
  const [log] = useState(() => new EventLog((range) => client.api.events(room.roomId, range)));
  const first = view.messages[0]?.seq;
  // Two people who talk with each other neither come nor go.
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
  // The newest message of the room may stand in a thread alone.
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
