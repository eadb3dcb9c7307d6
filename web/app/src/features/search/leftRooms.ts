import type { Chat } from "@kodama/chat";
import type { Message } from "@kodama/client";
import { type MessageSearch, RESULT_LISTS } from "./messageSearch";

/**
 * Removes the results from rooms that the user has left, also those of a response that was in flight.
 * Returns the functions that stop this.
 */
export function hideLeftRooms({ client, store }: Chat, search: MessageSearch): (() => void)[] {
  const left = new Set<string>();
  const isLeft = ({ roomId }: Message) =>
    left.has(roomId) && !store.getState().rooms.get(roomId)?.role;
  const filter = () => {
    for (const list of RESULT_LISTS) {
      const items = search.store.getState()[list];
      if (items.some(isLeft)) {
        search.store.setState({ [list]: items.filter((item) => !isLeft(item)) });
      }
    }
  };
  const leave = (roomId: string) => {
    left.add(roomId);
    filter();
  };
  return [
    search.store.subscribe(filter),
    // A room that is not loaded has only the event, and a removal during a disconnect has none.
    client.on("room", ({ roomId, change }) => /^(removed|deleted)$/.test(change) && leave(roomId)),
    store.subscribe(({ rooms }, before) => {
      for (const { roomId, role } of rooms === before.rooms ? [] : before.rooms.values()) {
        if (role && !rooms.get(roomId)?.role) {
          leave(roomId);
        }
      }
    }),
  ];
}
