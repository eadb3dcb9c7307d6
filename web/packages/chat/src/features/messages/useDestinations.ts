import { isGroupMessage, type Room, type User } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import { useLoad } from "@kodama/ui/requests";
import { useState } from "react";
import { useChat, useChatState } from "../../chat/context";
import { matchRooms } from "../../chat/store/matchRooms";
import { nameOfRoom } from "../../chat/store/names";
import { byActivity } from "../../chat/store/rooms";
import { canPost } from "./permissions";

/** The numbers listed at once. The search finds the others. */
const MAX_ROOMS = 50;
const MAX_USERS = 20;
const DEBOUNCE_MS = 180;

/** A room, or a user with whom there may be no direct room yet. */
export interface Destination {
  /** Stays the same when the direct room is created. */
  readonly key: string;
  readonly title: string;
  readonly room?: Room;
  readonly user?: User | null | undefined;
  /** Returns the room, and creates it if necessary. */
  readonly open: () => Promise<Room>;
}

/** Finds where the user can send a message: loaded rooms at once, then other rooms and users. */
export function useDestinations(text: string) {
  const t = useT();
  const chat = useChat();
  const state = useChatState((all) => all);
  // The order is fixed, so that a new message does not move a room under the pointer.
  const [order] = useState(() => byActivity(state.rooms).map(({ roomId }) => roomId));
  const query = text.trim().replace(/^[#@]/, "");
  const search = useLoad(
    (signal) =>
      Promise.all([
        chat.users.find(query, { signal, limit: MAX_USERS }),
        chat.rooms.find(query, signal),
      ]),
    [chat, query],
    { enabled: query !== "", delayMs: DEBOUNCE_MS, refresh: false },
  );
  const [foundUsers = [], foundRooms = []] = search.value ?? [];

  const writable = [...new Set([...order, ...state.rooms.keys()])]
    .flatMap((roomId) => state.rooms.get(roomId) ?? [])
    .filter((room) => room.role !== null && canPost(chat, room));
  const rooms = matchRooms(writable, query, foundRooms, state, t)
    .slice(0, MAX_ROOMS)
    .map(
      (room): Destination => ({
        key: room.peer ? `@${room.peer.userId}` : room.roomId,
        title: (room.roomType === "channel" ? "#" : "") + nameOfRoom(room, state, t),
        room,
        user: room.peer,
        open: async () => room,
      }),
    );
  const omitted = new Set([
    state.self.userId,
    ...state.blocked,
    ...rooms.map(({ user }) => user?.userId),
  ]);
  const users = foundUsers
    .filter(({ userId }) => !omitted.has(userId))
    .map(
      (user): Destination => ({
        key: `@${user.userId}`,
        title: user.displayName,
        user,
        open: () => chat.rooms.direct(user),
      }),
    );
  // A user's name selects that user, so group messages wait for the users and follow them.
  const groups = rooms.filter(({ room }) => query !== "" && room && isGroupMessage(room));
  const destinations = [
    ...rooms.filter((one) => !groups.includes(one)),
    ...users,
    ...(search.loading ? [] : groups),
  ];
  return {
    destinations,
    search,
    isEmpty: destinations.length === 0 && !search.loading && search.failure === null,
  };
}
