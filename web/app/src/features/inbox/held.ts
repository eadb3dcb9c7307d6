import { findThread, perChat, type Rooms } from "@kodama/chat";
import type { FollowedThread } from "@kodama/client";
import { readStorage, writeStorage } from "@kodama/ui/browser";
import { createStore } from "zustand/vanilla";
import { type Entry, entryOf, GROUPS, type Group } from "./entries";
import { HELD_KEY_PREFIX } from "./plugin";

/** What keeps a row in its place after its messages have been read. */
export interface Place extends Pick<Entry, "key" | "to" | "group"> {
  readonly previewSeq?: number | undefined;
}

export function placeOf({ key, to, group, previewSeq }: Entry): Place {
  return { key, to, group, previewSeq: group === "mentions" ? previewSeq : undefined };
}

/**
 * Returns the current state of a place's room or thread. Returns nothing if the user has left the room,
 * and for a request, whose row lasts exactly as long as it is open.
 */
export function entryAt(place: Place, rooms: Rooms, threads: readonly FollowedThread[]): Entry[] {
  const { roomId, root } = place.to;
  const room = rooms.get(roomId);
  if (!room?.role || place.group === "requests") {
    return [];
  }
  const entry = entryOf(room, root, root ? findThread(threads, roomId, root) : undefined);
  const group = GROUPS.find((group) => group === entry.group || group === place.group) as Group;
  return [
    { ...entry, group, previewSeq: entry.mentions[0] ?? place.previewSeq ?? entry.previewSeq },
  ];
}

function readPlaces(key: string): readonly Place[] {
  try {
    const places: Place[] = JSON.parse(readStorage(key, "sessionStorage") ?? "[]");
    return places.filter(({ to, group }) => to.roomId && GROUPS.includes(group));
  } catch {
    return [];
  }
}

/** The rows that the user has opened in this tab. They stay until they are cleared, also over a reload. */
export const heldOf = perChat((chat) => {
  const key = HELD_KEY_PREFIX + chat.client.userId;
  const store = createStore<{ readonly places: readonly Place[] }>(() => ({
    places: readPlaces(key),
  }));
  store.subscribe(({ places }) => writeStorage(key, JSON.stringify(places), "sessionStorage"));
  return store;
});
