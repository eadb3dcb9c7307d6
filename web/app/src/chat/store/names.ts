import type { Room, RoomNotificationSettings } from "@kodama/client";
import { useEffect } from "react";
import { type Translate, useT } from "../../i18n/i18n";
import type { Chat } from "../chat";
import { useChat, useChatState } from "../context";
import type { ChatState } from "./store";

/** So many people tell a group apart. */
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
      // Case, width and invisible characters do not tell two names apart.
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
  { users, rooms, members, groupMembers }: ChatState,
  userId: string,
): string | undefined {
  const user = users.get(userId);
  const isInRooms = (id: string) =>
    [...rooms.values()].some(
      ({ roomId, peer }) =>
        peer?.userId === id ||
        members.get(roomId)?.byId.has(id) ||
        groupMembers.get(roomId)?.includes(id),
    );
  return user?.username && namesakesOf(users, userId)?.some((id) => id !== userId && isInRooms(id))
    ? `${user.displayName} (@${user.username})`
    : user?.displayName;
}

/** What a room is called: its name, the other person's, or those of who else is in it. */
export function roomName(room: Room, t: Translate, others: readonly string[] = []): string {
  return room.name ?? room.peer?.displayName ?? groupNameOf(others, room.membersCount - 1, t);
}

/** The first two by name, the rest by number; `count` is how many there are. */
function groupNameOf(names: readonly string[], count: number, t: Translate): string {
  const [first, second] = names;
  if (first === undefined) {
    return t("room.unnamed");
  }
  const shown = second === undefined ? first : t("room.two", { first, second });
  const more = count - Math.min(names.length, 2);
  return more > 0 ? t("room.more", { names: shown, count: more }) : shown;
}

/** What a room is called now; a group without a name is asked who is in it. */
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
  return (room.peer && names) || roomName(room, t, names === "" ? [] : names.split("\n"));
}

/** How a search is told of a room: where it has no name, by those of the others in it. */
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

/** With the sign that says it is a channel, for sentences. */
export function roomTitle(room: Room, t: Translate): string {
  return room.roomType === "channel" ? `#${roomName(room, t)}` : roomName(room, t);
}

/** A person's name; an ellipsis until it is known. */
export function useName(userId: string): string {
  const chat = useChat();
  const name = useChatState((state) => nameOf(state, userId));
  useEffect(() => {
    if (name === undefined) {
      chat.users.request(userId);
    }
  }, [chat, name, userId]);
  return name ?? "…";
}

export function useOnline(userId: string | undefined): boolean | undefined {
  return useChatState((state) =>
    userId === undefined ? undefined : state.presence.get(userId)?.status === "online",
  );
}

/** Whether the person wants to hear nothing of a room, for now or at all. */
export function isMuted(settings: RoomNotificationSettings | undefined, now = Date.now()): boolean {
  return (
    settings?.level === "none" ||
    (typeof settings?.mutedUntil === "string" && Date.parse(settings.mutedUntil) > now)
  );
}

export function useRoomTitle(room: Room): string {
  const name = useRoomName(room);
  return room.roomType === "channel" ? `#${name}` : name;
}
