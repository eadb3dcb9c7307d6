import type { Message, Room, TimelineView, User } from "@kodama/client";
import { readStorage, SNAPSHOT_KEY, writeStorage } from "../../browser/storage";
import { byActivity, type Rooms } from "./rooms";

/** Another build of the page may think of rooms and messages in another way. */
const BUILD = import.meta.url;
const MAX_ROOMS = 100;
const MAX_MESSAGES = 50;

/** The conversation that was open, read to its end. */
export interface ConversationSnapshot {
  readonly roomId: string;
  readonly messages: readonly Message[];
}

/** What somebody saw when they last left the page. It is there at once, until the server has answered. */
export interface Snapshot {
  readonly userId: string;
  readonly rooms: readonly Room[];
  readonly conversation: ConversationSnapshot | null;
  /** Who wrote in it, and whom rooms are called after. */
  readonly users: readonly User[];
  /** What the list of rooms does not tell: it is asked for again, once the list is there. */
  readonly groupMembers: readonly (readonly [string, readonly string[]])[];
}

/**
 * Calls back whenever somebody leaves the page, and again when a page in the background ends: what was
 * deleted meanwhile is not to be seen on the next visit. Returns what ends that.
 */
export function onPageLeave(keep: () => void): () => void {
  const left = () => {
    if (document.visibilityState === "hidden") {
      keep();
    }
  };
  document.addEventListener("visibilitychange", left);
  addEventListener("pagehide", left);
  return () => {
    document.removeEventListener("visibilitychange", left);
    removeEventListener("pagehide", left);
  };
}

/** What the next visit begins with. */
export function saveSnapshot(
  {
    self,
    rooms,
    users,
    groupMembers,
  }: {
    readonly self: User;
    readonly rooms: Rooms;
    readonly users: ReadonlyMap<string, User>;
    readonly groupMembers: ReadonlyMap<string, readonly string[]>;
  },
  open: { readonly roomId: string; readonly view: TimelineView } | null,
): void {
  const conversation = open && conversationOf(rooms.get(open.roomId), open.view);
  const stored = byActivity(rooms).slice(0, MAX_ROOMS);
  const members = [...groupMembers].filter(([roomId]) =>
    stored.some((room) => room.roomId === roomId),
  );
  const named = new Set([
    ...(conversation?.messages.map(({ userId }) => userId) ?? []),
    ...members.flatMap(([, userIds]) => userIds),
  ]);
  const visit: Snapshot = {
    userId: self.userId,
    rooms: stored,
    conversation,
    users: [...named].flatMap((userId) => users.get(userId) ?? []),
    groupMembers: members,
  };
  writeStorage(SNAPSHOT_KEY, JSON.stringify({ build: BUILD, visit }));
}

/** That of this person, if it was the last in this browser. */
export function loadSnapshot(userId: string): Snapshot | null {
  try {
    const { build, visit } = JSON.parse(readStorage(SNAPSHOT_KEY) ?? "{}");
    return build === BUILD && visit.userId === userId ? visit : null;
  } catch {
    return null; // It was cut short, or somebody else's.
  }
}

export function clearSnapshot(): void {
  writeStorage(SNAPSHOT_KEY, null);
}

/** The rooms of which something was heard since. */
export function roomsChangedSince(rooms: Rooms, visit: Snapshot | null): Rooms {
  const stored = new Set(visit?.rooms);
  return stored.size === 0 ? rooms : new Map([...rooms].filter(([, room]) => !stored.has(room)));
}

/** Nothing where something is unread: that is to be seen from its beginning. */
function conversationOf(
  room: Room | undefined,
  { status, messages }: TimelineView,
): ConversationSnapshot | null {
  const isRead = room?.unread === 0 && messages.at(-1)?.seq === room.lastSeq;
  return room && isRead && status === "ready"
    ? { roomId: room.roomId, messages: messages.slice(-MAX_MESSAGES) }
    : null;
}
