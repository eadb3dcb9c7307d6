import {
  isInRoom,
  type MarkedUnread,
  type Message,
  type ReadMark,
  type Room,
  type RoomChange,
  type UnreadMention,
} from "@kodama/client";
import { isUnreadMention, MAX_UNREAD_MENTIONS, mentionsUser } from "./mentions";

/**
 * The caller's rooms by id. Every function here takes a state and returns the next one, the very
 * same object where nothing changed. The server owns the counts: where these functions can only
 * estimate one, `RoomList` fetches the room again.
 */
export type Rooms = ReadonlyMap<string, Room>;

/** Combines a room with a response that live events have overtaken: positions only move forward. */
export function mergeRoom(known: Room | undefined, fresh: Room): Room {
  if (known === undefined) {
    return fresh;
  }
  const lastMessage =
    (known.lastMessage?.seq ?? 0) > (fresh.lastMessage?.seq ?? 0)
      ? known.lastMessage
      : fresh.lastMessage;
  const isOvertaken = known.lastSeq > fresh.lastSeq || known.readSeq > fresh.readSeq;
  const room = {
    ...fresh,
    lastSeq: Math.max(known.lastSeq, fresh.lastSeq),
    readSeq: Math.max(known.readSeq, fresh.readSeq),
    ...(lastMessage === undefined ? {} : { lastMessage }),
  };
  return isOvertaken ? { ...room, unread: Math.min(known.unread, maxUnread(room)) } : room;
}

/** Counts a live message. The user's own message is never unread. */
export function withMessage(
  rooms: Rooms,
  message: Message,
  selfId: string,
  isMention = mentionsUser(message, selfId),
): Rooms {
  const room = rooms.get(message.roomId);
  if (room === undefined || message.seq <= room.lastSeq) {
    return rooms;
  }
  const isShown = isInRoom(message);
  const { seq, userId, threadSeq } = message;
  const next = {
    ...room,
    ...(isShown && { lastMessage: message }),
    lastSeq: seq,
    unread: room.unread + Number(isUnread(room, message, selfId)),
  };
  const mention = { seq, userId, ...(threadSeq && { threadSeq }) };
  return replaced(rooms, isMention ? withMention(next, mention) : next);
}

/** Removes a message that has been deleted from the unread count. */
export function withoutMessage(room: Room, message: Message, selfId: string): Room {
  const isCounted =
    room.unread > 0 && message.seq <= room.lastSeq && isUnread(room, message, selfId);
  return isCounted ? { ...room, unread: room.unread - 1 } : room;
}

function isUnread(room: Room, message: Message, selfId: string): boolean {
  return (
    isInRoom(message) && message.userId !== selfId && !message.quiet && message.seq > room.readSeq
  );
}

/** Adds an unread mention. */
export function withMention(room: Room, mention: UnreadMention): Room {
  const all = [mention, ...(room.mentions ?? [])].sort((a, b) => b.seq - a.seq);
  return isUnreadMention(room, mention.seq)
    ? room
    : withMentions(room, all.slice(0, MAX_UNREAD_MENTIONS));
}

export function withoutMention(room: Room, seq: number): Room {
  return isUnreadMention(room, seq)
    ? withMentions(room, room.mentions?.filter((mention) => mention.seq !== seq) ?? [])
    : room;
}

export function withMentions(room: Room, mentions: readonly UnreadMention[]): Room {
  return { ...room, mentions, unreadMentions: mentions.length };
}

/** Applies an edit or deletion of a room's latest message. */
export function withChangedMessage(rooms: Rooms, message: Message): Rooms {
  const room = rooms.get(message.roomId);
  const last = room?.lastMessage;
  return room && last?.seq === message.seq && (last.rev ?? 0) < (message.rev ?? 0)
    ? replaced(rooms, { ...room, lastMessage: message })
    : rooms;
}

/** Moves the user's read marker forward. */
export function readUpTo(room: Room, seq: number): Room {
  if (seq <= room.readSeq) {
    return room;
  }
  const read = { ...room, readSeq: seq };
  // Anything after the latest message shown in the room is a thread reply.
  const isRead = seq >= (room.lastMessage?.seq ?? room.lastSeq);
  return { ...read, unread: isRead ? 0 : Math.min(room.unread, maxUnread(read)) };
}

/** Applies a read marker. Only the user's own markers count, from any device. */
export function withRead(rooms: Rooms, mark: ReadMark, selfId: string): Rooms {
  return mark.userId === selfId
    ? withUpdate(rooms, mark.roomId, (room) => readUpTo(room, mark.seq))
    : rooms;
}

export function withUpdate(rooms: Rooms, roomId: string, update: (room: Room) => Room): Rooms {
  const room = rooms.get(roomId);
  const next = room && update(room);
  return next && next !== room ? replaced(rooms, next) : rooms;
}

/** Applies "mark as unread", the only case in which the read marker moves backward. */
export function withUnread(rooms: Rooms, { roomId, readSeq, unread }: MarkedUnread): Rooms {
  return withUpdate(rooms, roomId, (room) => ({ ...room, readSeq, unread }));
}

/** Applies a room change event. After `added` and `updated`, the caller fetches the full room. */
export function withRoomChange(rooms: Rooms, change: RoomChange, selfId: string): Rooms {
  const room = rooms.get(change.roomId);
  if (room === undefined) {
    return rooms;
  }
  if (change.change === "removed" || change.change === "deleted") {
    return withoutRoom(rooms, change.roomId);
  }
  return replaced(rooms, {
    ...room,
    ...(change.name === undefined ? {} : { name: change.name }),
    ...(change.membersCount === undefined ? {} : { membersCount: change.membersCount }),
    ...(change.role === undefined || (change.userId ?? selfId) !== selfId
      ? {}
      : { role: change.role }),
  });
}

export function withoutRoom(rooms: Rooms, roomId: string): Rooms {
  if (!rooms.has(roomId)) {
    return rooms;
  }
  const next = new Map(rooms);
  next.delete(roomId);
  return next;
}

/**
 * Returns the rooms that the user has joined, excluding previewed channels, by most recent
 * activity. Ties are ordered by ID.
 */
export function byActivity(rooms: Rooms): readonly Room[] {
  return [...rooms.values()]
    .filter((room) => room.role !== null)
    .sort((a, b) => activityOf(b).localeCompare(activityOf(a)) || a.roomId.localeCompare(b.roomId));
}

/** Returns the room above (-1) or below (1) the open one, or the first room if none is open. */
export function nextRoom(
  sorted: readonly Room[],
  openRoomId: string | undefined,
  step: 1 | -1,
): Room | undefined {
  const open = sorted.findIndex((room) => room.roomId === openRoomId);
  return sorted[open < 0 ? 0 : open + step];
}

/** Returns the next room with unread messages in that direction, wrapping around at the end. */
export function nextUnread(
  sorted: readonly Room[],
  openRoomId: string | undefined,
  step: 1 | -1,
): Room | undefined {
  const way = step > 0 ? sorted : sorted.toReversed();
  const open = way.findIndex((room) => room.roomId === openRoomId);
  const round = [...way.slice(open + 1), ...way.slice(0, Math.max(0, open))];
  return round.find((room) => room.unread > 0 || room.unreadMentions);
}

export function activityOf(room: Room): string {
  return room.lastMessage?.timestamp ?? room.createdAt;
}

function replaced(rooms: Rooms, room: Room): Rooms {
  return new Map(rooms).set(room.roomId, room);
}

/**
 * Returns an upper bound for the unread count. The server excludes messages that do not count as
 * unread.
 */
function maxUnread({ lastSeq, readSeq }: Room): number {
  return Math.max(0, lastSeq - readSeq);
}
