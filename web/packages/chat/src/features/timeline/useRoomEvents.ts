import type { Room, TimelineView } from "@kodama/client";
import { useEffect, useMemo } from "react";
import { useChat, useChatState } from "../../chat/context";
import type { TimelineEvent } from "./rows";
import type { RoomView } from "./useTimeline";

const NO_EVENTS: readonly TimelineEvent[] = [];

/**
 * Returns the membership events and ephemeral bot responses for the loaded messages. Older events
 * are fetched when the user scrolls back to them.
 */
export function useRoomEvents(room: Room, view: RoomView): readonly TimelineEvent[] {
  const { roomCache } = useChat();
  const { roomId } = room;
  const page = useChatState((state) => state.roomEvents.get(roomId));
  const first = view.messages[0]?.seq;
  const missingUpTo = page?.hasMore ? page.events[0]?.afterSeq : undefined;
  useEffect(() => {
    if (first && missingUpTo && first <= missingUpTo) {
      void roomCache.loadOlderEvents(roomId);
    }
  }, [roomCache, roomId, first, missingUpTo]);
  const stored = page?.events ?? NO_EVENTS;
  const { expiredRoots } = view;
  const events = useMemo(
    () =>
      expiredRoots ? [...stored, ...expiredRoots].sort((a, b) => a.afterSeq - b.afterSeq) : stored,
    [stored, expiredRoots],
  );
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
