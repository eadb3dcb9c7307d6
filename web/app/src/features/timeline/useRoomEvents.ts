import type { Room, TimelineView } from "@kodama/client";
import { useEffect, useMemo, useState, useSyncExternalStore } from "react";
import { useChat, useChatState } from "../../chat/context";
import { EventLog } from "./eventLog";
import type { Happening } from "./rows";

/**
 * Who came and went among the messages that are here, and what programs told this person alone. Asked for with the first page, again when the
 * room's members or name are others than before, and once more by who reads far back.
 */
export function useEvents(room: Room, view: TimelineView): readonly Happening[] {
  const { client } = useChat();
  const [log] = useState(() => new EventLog((range) => client.api.events(room.roomId, range)));
  const first = view.messages[0]?.seq;
  // Two people who talk with each other neither come nor go.
  const wanted = first !== undefined && room.roomType !== "direct";
  // biome-ignore lint/correctness/useExhaustiveDependencies: these tell that something has happened
  useEffect(() => {
    if (wanted) {
      void log.refresh();
    }
  }, [log, wanted, room.membersCount, room.name]);
  useEffect(() => {
    if (wanted) {
      void log.reach(first);
    }
  }, [log, wanted, first]);
  const events = useSyncExternalStore(log.subscribe, log.get);
  const told = useChatState((state) => state.told.get(room.roomId));
  // The newest message of the room may stand in a thread alone.
  const last = view.hasAfter ? room.lastSeq : (view.messages.at(-1)?.seq ?? 0);
  return useMemo(
    () =>
      told
        ? [
            ...events,
            ...told.map((one) => (one.afterSeq > last ? { ...one, afterSeq: last } : one)),
          ].sort((a, b) => a.afterSeq - b.afterSeq)
        : events,
    [events, told, last],
  );
}
