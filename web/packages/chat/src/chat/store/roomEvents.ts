import type { EventPage } from "@kodama/client";

/** Returns a room's newest events, preceded by the older loaded ones if there is no gap between them. */
export function withOlderEvents(newest: EventPage, loaded: EventPage | undefined): EventPage {
  const overlap = loaded?.events.findIndex(({ number }) => number === newest.events[0]?.number);
  return loaded && newest.hasMore && overlap !== -1
    ? { events: [...loaded.events.slice(0, overlap), ...newest.events], hasMore: loaded.hasMore }
    : newest;
}
