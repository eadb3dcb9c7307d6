import { byActivity, isMuted, isUnreadMention, type Rooms } from "@kodama/chat";
import {
  type FollowedThread,
  isDirectMessage,
  type Message,
  type ReadPositions,
  type Room,
} from "@kodama/client";
import type { Item } from "../listdetail/selection";

/** In display order. The unread entries of the direct messages, mentions and threads make up `inboxCount`. */
export const GROUPS = ["requests", "directs", "mentions", "threads", "channels"] as const;
export type Group = (typeof GROUPS)[number];

/** A row of the inbox: a room, a thread, an open request, or under the Mentions filter a single message. */
export interface Entry extends Item {
  readonly group: Group;
  readonly room: Room;
  /** The first message of a followed thread. */
  readonly root?: Message | undefined;
  /** The message that waits for the user's response. Only that response removes the row. */
  readonly request?: Message;
  /** The newest known position. Marking the entry as read ends there. */
  readonly lastSeq: number;
  /** The message to show, if it is not the room's last one. */
  readonly previewSeq?: number | undefined;
  readonly unread: number;
  /** The unread mentions, oldest first. */
  readonly mentions: readonly number[];
}

export function isUnread({ unread, mentions }: Entry): boolean {
  return unread > 0 || mentions.length > 0;
}

export function keyOf(roomId: string, rootSeq = 0): string {
  return `${roomId}-${rootSeq}`;
}

/** Returns the entry of a room or of one of its threads. A muted room contributes only its mentions. */
export function entryOf(room: Room, rootSeq?: number, thread?: FollowedThread): Entry {
  const { roomId } = room;
  const mentions = (room.mentions ?? [])
    .filter(({ threadSeq }) => threadSeq === rootSeq)
    .map(({ seq }) => seq)
    .sort((a, b) => a - b);
  const unread = isMuted(room.notificationSettings) ? 0 : ((rootSeq ? thread : room)?.unread ?? 0);
  const lastReply = thread?.message.replies?.lastSeq;
  const isDirect = !rootSeq && isDirectMessage(room);
  // A conversation opens at its unread line, or else at its first unread mention.
  const seq = unread === 0 && mentions[0];
  return {
    key: keyOf(roomId, rootSeq),
    to: {
      page: "room",
      roomId,
      ...(rootSeq && { panel: "thread", root: rootSeq }),
      ...(seq && { seq }),
    },
    group: isDirect ? "directs" : mentions[0] ? "mentions" : rootSeq ? "threads" : "channels",
    room,
    root: thread?.message,
    lastSeq: lastReply ?? room.lastSeq,
    previewSeq: isDirect ? undefined : (mentions[0] ?? lastReply ?? rootSeq),
    unread,
    mentions,
  };
}

/** Returns everything unread by latest activity, with favorite rooms before the other rooms. */
export function unreadEntries(
  rooms: Rooms,
  threads: readonly FollowedThread[],
  favorites: readonly string[],
): Entry[] {
  const entries = new Map<string, Entry>();
  const add = (entry: Entry) => entries.set(entry.key, entries.get(entry.key) ?? entry);
  for (const thread of threads) {
    const room = rooms.get(thread.message.roomId);
    if (room?.role) {
      add(entryOf(room, thread.message.seq, thread));
    }
  }
  const unread = new Map([...rooms].filter(([, room]) => room.unread || room.unreadMentions));
  for (const room of byActivity(unread)) {
    add(entryOf(room));
    for (const { threadSeq } of room.mentions ?? []) {
      add(entryOf(room, threadSeq));
    }
  }
  const rank = ({ group, room }: Entry) =>
    Number(group === "channels" && !favorites.includes(room.roomId));
  return [...entries.values()].filter(isUnread).sort((a, b) => rank(a) - rank(b));
}

/** Returns the followed threads. A read one shows its first message, which needs no request. */
export function threadEntries(rooms: Rooms, threads: readonly FollowedThread[]): Entry[] {
  return threads.flatMap((thread) => {
    const { message, unread } = thread;
    const room = rooms.get(message.roomId);
    const entry = room && { ...entryOf(room, message.seq, thread), unread };
    return entry
      ? { ...entry, group: "threads", ...(!isUnread(entry) && { previewSeq: message.seq }) }
      : [];
  });
}

export function mentionEntries(rooms: Rooms, messages: readonly Message[]): Entry[] {
  return messages.flatMap(({ messageId, roomId, seq, threadSeq: root }) => {
    const room = rooms.get(roomId);
    return room
      ? {
          key: messageId,
          to: { page: "room", roomId, seq, ...(root && { panel: "thread", root }) },
          group: "mentions",
          room,
          lastSeq: seq,
          previewSeq: seq,
          unread: 0,
          mentions: isUnreadMention(room, seq) ? [seq] : [],
        }
      : [];
  });
}

/** Returns the rows of the requests that the user owes. Their rooms have the unread counts. */
export function requestEntries(rooms: Rooms, messages: readonly Message[]): Entry[] {
  return messages.flatMap((request) =>
    mentionEntries(rooms, [request]).map((entry) => ({
      ...entry,
      group: "requests",
      request,
      mentions: [],
    })),
  );
}

/** Returns the positions that mark entries as read, one for each room. */
export function positionsOf(entries: readonly Entry[]): ReadPositions[] {
  const byRoom = new Map<string, ReadPositions>();
  for (const { to, lastSeq: seq, unread, mentions } of entries.filter(isUnread)) {
    const { roomId, root: threadSeq } = to;
    const known = byRoom.get(roomId);
    const marker = threadSeq
      ? { threads: [...(known?.threads ?? []), { threadSeq, seq }] }
      : { seq };
    byRoom.set(roomId, {
      ...known,
      roomId,
      mentions: [...(known?.mentions ?? []), ...mentions],
      ...(unread > 0 && marker),
    });
  }
  return [...byRoom.values()];
}
