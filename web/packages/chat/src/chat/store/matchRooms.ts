import { isGroupMessage, type Room } from "@kodama/client";
import type { Translate } from "@kodama/ui/i18n";
import { matchRank } from "@kodama/ui/text";
import { nameOfRoom } from "./names";
import type { ChatState } from "./store";

/** Follows all results of `matchRank`. */
const SERVER_RANK = 3;

/**
 * Filters rooms by their title and, for direct messages, by the other members' names. Prefix matches
 * come first, and group messages last, so that a user's name never selects a larger audience.
 *
 * @param found the server's results for the query
 */
export function matchRooms(
  rooms: readonly Room[],
  query: string,
  found: readonly Room[],
  state: ChatState,
  t: Translate,
): readonly Room[] {
  if (query === "") {
    return rooms;
  }
  return rooms
    .map((room) => {
      const users = isGroupMessage(room)
        ? (state.groupMembers.get(room.roomId) ?? []).map((id) => state.users.get(id))
        : [room.peer];
      const names = users.flatMap((user) =>
        user ? [user.displayName, user.username, user.reading ?? ""] : [],
      );
      const ranks = [nameOfRoom(room, state, t), ...names].flatMap(
        (name) => matchRank(name, query) ?? [],
      );
      const isFound = found.some(({ roomId }) => roomId === room.roomId);
      return { room, rank: Math.min(...ranks, isFound ? SERVER_RANK : Infinity) };
    })
    .filter(({ rank }) => rank <= SERVER_RANK)
    .sort(
      (a, b) => Number(isGroupMessage(a.room)) - Number(isGroupMessage(b.room)) || a.rank - b.rank,
    )
    .map(({ room }) => room);
}
