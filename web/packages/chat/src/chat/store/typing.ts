import type { Typing } from "@kodama/client";

/** The users who are typing, by room, in the order they started. */
export type TypingByRoom = ReadonlyMap<string, readonly string[]>;

export function withTyping(rooms: TypingByRoom, signal: Typing, selfId: string): TypingByRoom {
  const before = rooms.get(signal.roomId) ?? [];
  if (signal.userId === selfId || before.includes(signal.userId) === signal.isTyping) {
    return rooms;
  }
  const next = new Map(rooms);
  const typing = signal.isTyping
    ? [...before, signal.userId]
    : before.filter((userId) => userId !== signal.userId);
  if (typing.length === 0) {
    next.delete(signal.roomId);
  } else {
    next.set(signal.roomId, typing);
  }
  return next;
}
