import { isGroupMessage, type Room } from "@kodama/client";
import { currentTranslator, type Translate, useT } from "@kodama/ui/i18n";
import { hasUsername } from "@kodama/ui/text";
import { useEffect } from "react";
import type { Chat } from "../chat";
import { useChat, useChatState } from "../context";
import type { ChatState } from "./store";

/** The number of members used to identify an unnamed group in a search. */
const MAX_SEARCH_MEMBERS = 20;
const TITLE_MEMBERS = 3;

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
 * Returns a user's display name, followed by the username or the end of the ID if another user in one of
 * the rooms has the same name. Users that are only known from a search do not count, so searching renames no one.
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
    ? `${user.displayName} (${hasUsername(user) ? `@${user.username}` : `#${userId.slice(-4)}`})`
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

/** Lists the names and counts the other members. `count` is the total. */
function groupNameOf(names: readonly string[], count: number, t: Translate): string {
  if (names.length === 0) {
    return t("room.unnamed");
  }
  const shown = names.reduce((first, second) => t("room.two", { first, second }));
  const more = count - names.length;
  return more > 0 ? t("room.more", { names: shown, count: more }) : shown;
}

/**
 * Returns the members after whom a group message is named. If another one starts with the same two,
 * returns all members, the distinctive ones first, so that truncated titles and avatars also differ.
 */
export function titleMembers(
  { groupMembers, rooms }: ChatState,
  roomId: string,
): readonly string[] {
  const ids = groupMembers.get(roomId) ?? [];
  const similar = [...groupMembers].filter(
    ([id, [first, second]]) =>
      first === ids[0] && second === ids[1] && rooms.get(id)?.name === null,
  );
  const uses = (id: string) => similar.filter(([, others]) => others.includes(id)).length;
  return similar.length > 1
    ? ids.toSorted((a, b) => uses(a) - uses(b))
    : ids.slice(0, TITLE_MEMBERS);
}

/** Returns a room's display name with the current names of its members. */
export function nameOfRoom(room: Room, state: ChatState, t: Translate): string {
  const others = isGroupMessage(room) ? titleMembers(state, room.roomId) : [];
  return (
    (room.peer && !isNotes(room) && nameOf(state, room.peer.userId)) ||
    roomName(
      room,
      t,
      others.map((userId) => nameOf(state, userId) ?? "…"),
    )
  );
}

export function useRoomName(room: Room): string {
  const t = useT();
  return useChatState((state) => nameOfRoom(room, state, t));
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
