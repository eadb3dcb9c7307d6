import type { Room } from "@kodama/client";
import { useEffect } from "react";
import { currentTranslator, type Translate, useT } from "../../i18n/i18n";
import type { Chat } from "../chat";
import { useChat, useChatState } from "../context";
import type { ChatState } from "./store";

/** The number of members used to identify an unnamed group in a search. */
const MAX_SEARCH_MEMBERS = 20;

/** For each version of the known users: the ids of all users with the same name, by user id. */
const indexes = new WeakMap<ChatState["users"], Map<string, string[]>>();

function namesakesOf(users: ChatState["users"], userId: string): readonly string[] | undefined {
  let index = indexes.get(users);
  if (!index) {
    index = new Map();
    indexes.set(users, index);
    const byName = new Map<string, string[]>();
    for (const [id, { displayName }] of users) {
      // Names that differ only in case, width or invisible characters count as the same.
      const name = displayName
        .normalize("NFKC")
        .toLowerCase()
        .replace(/[\s\p{DI}]/gu, "");
      const ids = byName.get(name) ?? [];
      ids.push(id);
      byName.set(name, ids);
      index.set(id, ids);
    }
  }
  return index.get(userId);
}

/**
 * Returns a user's display name, followed by the username if another user in one of the rooms has the
 * same name. Users that are only known from a search do not count, so searching renames no one.
 */
export function nameOf(
  { users, rooms, members, groupMembers, hiddenUsers }: ChatState,
  userId: string,
): string | undefined {
  const user = users.get(userId);
  if (!user && hiddenUsers.has(userId)) {
    return currentTranslator()("user.unknown");
  }
  // The few member lists come first: this runs for each name on screen after each store update.
  const isInRooms = (id: string) =>
    [...members].some(([roomId, { byId }]) => byId.has(id) && rooms.has(roomId)) ||
    [...rooms.values()].some(
      ({ roomId, peer }) => peer?.userId === id || groupMembers.get(roomId)?.includes(id),
    );
  return user?.username && namesakesOf(users, userId)?.some((id) => id !== userId && isInRooms(id))
    ? `${user.displayName} (@${user.username})`
    : user?.displayName;
}

/** Whether a room is the user's notes to self: a direct room without another member. */
export function isNotes({ peer, membersCount }: Room): boolean {
  return !!peer && !peer.former && membersCount === 1;
}

/** Returns a room's display name: its own name, the peer's name, or the other members' names. */
export function roomName(room: Room, t: Translate, others: readonly string[] = []): string {
  if (isNotes(room)) {
    return t("room.notes");
  }
  return room.name ?? room.peer?.displayName ?? groupNameOf(others, room.membersCount - 1, t);
}

/** Lists the first two names and counts the rest. `count` is the total. */
function groupNameOf(names: readonly string[], count: number, t: Translate): string {
  const [first, second] = names;
  if (first === undefined) {
    return t("room.unnamed");
  }
  const shown = second === undefined ? first : t("room.two", { first, second });
  const more = count - Math.min(names.length, 2);
  return more > 0 ? t("room.more", { names: shown, count: more }) : shown;
}

/** Returns a room's current display name. An unnamed group uses its loaded members. */
export function useRoomName(room: Room): string {
  const t = useT();
  const names = useChatState((state) => {
    const { members, groupMembers, self } = state;
    if (room.name !== null || room.peer) {
      return (room.peer && nameOf(state, room.peer.userId)) ?? "";
    }
    const known = members.get(room.roomId)?.byId.keys() ?? groupMembers.get(room.roomId) ?? [];
    return [...known]
      .filter((userId) => userId !== self.userId)
      .slice(0, 2)
      .map((userId) => nameOf(state, userId) ?? "…")
      .join("\n");
  });
  return (
    (room.peer && !isNotes(room) && names) ||
    roomName(room, t, names === "" ? [] : names.split("\n"))
  );
}

/** Returns a room's name for a search filter. An unnamed group uses the other members' names. */
export async function roomSearchTerm(chat: Chat, room: Room): Promise<string> {
  const name = room.name ?? room.peer?.displayName;
  if (name !== undefined) {
    return name;
  }
  const { roomId } = room;
  const members = await chat.client.api.members(roomId, { limit: MAX_SEARCH_MEMBERS }).then(
    (page) => page.members,
    () => [...(chat.store.getState().members.get(roomId)?.byId.values() ?? [])],
  );
  const others = members.filter(({ userId }) => userId !== chat.client.userId);
  return others.map(({ displayName }) => displayName).join(", ");
}

/** Returns a room's name for use in a sentence, with `#` for a channel. */
export function roomTitle(room: Room, t: Translate): string {
  return room.roomType === "channel" ? `#${roomName(room, t)}` : roomName(room, t);
}

/** Returns a user's name, or an ellipsis while it loads. */
export function useName(userId: string): string {
  const chat = useChat();
  const name = useChatState((state) => nameOf(state, userId));
  const profileSyncs = useChatState((state) => state.profileSyncs);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a sync can invalidate the profile
  useEffect(() => chat.users.request(userId), [chat, userId, profileSyncs]);
  return name ?? "…";
}

export function useOnline(userId: string | undefined): boolean | undefined {
  return useChatState((state) =>
    userId === undefined ? undefined : state.presence.get(userId)?.status === "online",
  );
}

export function useRoomTitle(room: Room): string {
  const name = useRoomName(room);
  return room.roomType === "channel" ? `#${name}` : name;
}
