import type { Message, Room, TimelineView, User } from "@kodama/client";
import { readStorage, SNAPSHOT_KEY, writeStorage } from "../../browser/storage";
import { byActivity, type Rooms } from "./rooms";

/** Another build of the app may use a different format for rooms and messages. */
const BUILD = import.meta.url;
const MAX_ROOMS = 100;
const MAX_MESSAGES = 50;

/** The conversation that was open, if it was fully read. */
export interface ConversationSnapshot {
  readonly roomId: string;
  readonly messages: readonly Message[];
}

/**
 * A snapshot of what the user saw when they last left the page. It is shown immediately on the next
 * visit, until the server responds.
 */
export interface Snapshot {
  readonly userId: string;
  readonly rooms: readonly Room[];
  readonly conversation: ConversationSnapshot | null;
  /** The message authors and the users that rooms are named after. */
  readonly users: readonly User[];
  /** The blocked users, whose messages must be collapsed from the first paint. */
  readonly blocked: readonly string[];
  /** The members of unnamed groups. They are refetched after the room list loads. */
  readonly groupMembers: readonly (readonly [string, readonly string[]])[];
}

/**
 * Calls back whenever the page is hidden, and again when a hidden page closes, so that messages
 * deleted in between do not appear on the next visit. Returns a function that unsubscribes.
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

/** Saves the snapshot for the next visit. */
export function saveSnapshot(
  {
    self,
    rooms,
    users,
    groupMembers,
    blocked = [],
  }: {
    readonly self: User;
    readonly rooms: Rooms;
    readonly blocked?: Iterable<string>;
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
    blocked: [...blocked],
  };
  writeStorage(SNAPSHOT_KEY, JSON.stringify({ build: BUILD, visit }));
}

/** Returns the snapshot if it belongs to this user and build. */
export function loadSnapshot(userId: string): Snapshot | null {
  try {
    const { build, visit } = JSON.parse(readStorage(SNAPSHOT_KEY) ?? "{}");
    return build === BUILD && visit.userId === userId ? visit : null;
  } catch {
    return null; // The value is truncated or was not written by this app.
  }
}

export function clearSnapshot(): void {
  writeStorage(SNAPSHOT_KEY, null);
}

/** Returns the rooms that were added or updated since the snapshot was loaded. */
export function roomsChangedSince(rooms: Rooms, visit: Snapshot | null): Rooms {
  const stored = new Set(visit?.rooms);
  return stored.size === 0 ? rooms : new Map([...rooms].filter(([, room]) => !stored.has(room)));
}

/** Returns null if the room has unread messages, because it then opens at the first of them. */
function conversationOf(
  room: Room | undefined,
  { status, messages }: TimelineView,
): ConversationSnapshot | null {
  const isRead = room?.unread === 0 && messages.at(-1)?.seq === room.lastSeq;
  return room && isRead && status === "ready"
    ? { roomId: room.roomId, messages: messages.slice(-MAX_MESSAGES) }
    : null;
}
