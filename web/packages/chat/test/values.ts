import type { Member, Message, OutboxEntry, Room, RoomEvent } from "@kodama/client";

/** Test fixtures. Every field has a default, so a test sets only what matters to it. */

export const SELF = "u-self";
export const OTHER = "u-other";

export function message(seq: number, change: Partial<Message> = {}): Message {
  return {
    roomId: "r1",
    seq,
    messageId: String(1000 + seq),
    userId: OTHER,
    clientId: `c-${seq}`,
    content: `message ${seq}`,
    messageType: "text",
    timestamp: new Date(Date.UTC(2026, 0, 15, 3, seq)).toISOString(),
    ...change,
  };
}

export function room(change: Partial<Room> = {}): Room {
  return {
    roomId: "r1",
    roomType: "channel",
    name: "general",
    membersCount: 2,
    lastSeq: 0,
    lastRev: 0,
    readSeq: 0,
    unread: 0,
    role: "member",
    createdAt: "2026-01-01T00:00:00.000Z",
    ...change,
  };
}

export function entry(change: Partial<OutboxEntry> = {}): OutboxEntry {
  return {
    clientId: "c-new",
    roomId: "r1",
    content: "on its way",
    messageType: "text",
    createdAtMs: Date.UTC(2026, 0, 15, 4),
    state: "queued",
    ...change,
  };
}

export function member(userId: string, change: Partial<Member> = {}): Member {
  return {
    userId,
    username: userId,
    displayName: userId,
    role: "member",
    readSeq: 0,
    joinedAt: "2026-01-01T00:00:00.000Z",
    ...change,
  };
}

/** Returns a join event. */
export function joined(
  number: number,
  afterSeq: number,
  change: Partial<RoomEvent> = {},
): RoomEvent {
  const timestamp = new Date(Date.UTC(2026, 0, 15, 3, afterSeq)).toISOString();
  return { number, afterSeq, kind: "joined", userId: `u-${number}`, timestamp, ...change };
}
