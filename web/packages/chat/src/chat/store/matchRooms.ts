import { isGroupMessage, type Room } from "@kodama/client";
import type { Translate } from "@kodama/ui/i18n";
import { matchRank } from "@kodama/ui/text";
import { nameOfRoom } from "./names";
import type { ChatState } from "./store";

/** Follows all results of `matchRank`. */
const LAST_RANK = 3;

/**
 * Filters rooms by their title and, for direct messages, by the other members' names. Prefix matches
 * come first, and group messages last, so that a user's name never selects a larger audience.
 *
 * A group message also matches the names of several of its members, in any order.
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
  const words = query.split(/[\s,、，]+/u).filter(Boolean);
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
      const isName = (word: string) => names.some((name) => matchRank(name, word) !== undefined);
      const isFound =
        found.some(({ roomId }) => roomId === room.roomId) ||
        (isGroupMessage(room) && words.length > 1 && words.every(isName));
      return { room, rank: Math.min(...ranks, isFound ? LAST_RANK : Infinity) };
    })
    .filter(({ rank }) => rank <= LAST_RANK)
    .sort(
      (a, b) => Number(isGroupMessage(a.room)) - Number(isGroupMessage(b.room)) || a.rank - b.rank,
    )
    .map(({ room }) => room);
}
