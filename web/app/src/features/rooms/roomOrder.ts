import type { Room } from "@kodama/client";

/** Where a room stands among those with something unread. */
interface Rank {
  /** 0 for who calls, 1 for direct talks, 2 for the rest. */
  readonly group: 0 | 1 | 2;
  readonly activity: string;
}

/** Where every room stands, as it was when the room that is open was opened. */
export interface RoomOrder {
  readonly openRoomId: string | undefined;
  readonly unread: ReadonlyMap<string, Rank>;
  /** The newest activity of each room, by which the rest is in order. */
  readonly activity: ReadonlyMap<string, string>;
}

export const EMPTY_ORDER: RoomOrder = {
  openRoomId: undefined,
  unread: new Map(),
  activity: new Map(),
};

export interface OrderContext {
  readonly openRoomId: string | undefined;
  /** Whether somebody calls the person there. */
  readonly isMentioned: (roomId: string) => boolean;
  readonly isMuted: (roomId: string) => boolean;
}

/**
 * Puts each room in its place. Rooms enter and leave the unread section at once; whatever else would move waits
 * until the next room is opened, so that nothing moves under the eyes of who looks.
 */
export function orderRooms(
  before: RoomOrder,
  rooms: readonly Room[],
  context: OrderContext,
): RoomOrder {
  const { openRoomId, isMentioned, isMuted } = context;
  const fresh = before.openRoomId !== openRoomId;
  const unread = new Map<string, Rank>();
  const activity = new Map<string, string>();
  for (const room of rooms) {
    const { roomId } = room;
    const now = room.lastMessage?.timestamp ?? room.createdAt ?? "";
    activity.set(roomId, fresh ? now : (before.activity.get(roomId) ?? now));
    const called = isMentioned(roomId);
    const isNews = called || (room.unread > 0 && !isMuted(roomId));
    const isOpen = roomId === openRoomId;
    const was = before.unread.get(roomId);
    // Only the open room keeps its place once it has nothing unread.
    if (was && isOpen && (was.group === 0 || !isMuted(roomId))) {
      unread.set(roomId, was);
    } else if (isNews && (!isOpen || fresh)) {
      unread.set(roomId, {
        group: called ? 0 : room.roomType === "direct" ? 1 : 2,
        activity: now,
      });
    }
  }
  return { openRoomId, unread, activity };
}

export interface Sections {
  readonly unread: readonly Room[];
  readonly channels: readonly Room[];
  readonly directs: readonly Room[];
}

/**
 * Unread rooms first: those that call, then direct talks, then the newest. Then channels and groups
 * with a name, by name; then people, and groups that are called after them, the latest talk first.
 */
export function toSections(rooms: readonly Room[], order: RoomOrder, language: string): Sections {
  const { compare } = new Intl.Collator(language, { numeric: true });
  const rank = (room: Room) => order.unread.get(room.roomId);
  const latest = (room: Room) => order.activity.get(room.roomId) ?? "";
  const rest = rooms.filter((room) => !order.unread.has(room.roomId));
  return {
    unread: rooms
      .filter((room) => order.unread.has(room.roomId))
      .sort(
        (a, b) =>
          (rank(a)?.group ?? 2) - (rank(b)?.group ?? 2) ||
          (rank(b)?.activity ?? "").localeCompare(rank(a)?.activity ?? ""),
      ),
    channels: rest
      .filter((room) => room.name !== null)
      .sort((a, b) => compare(a.name ?? "", b.name ?? "") || a.roomId.localeCompare(b.roomId)),
    directs: rest
      .filter((room) => room.name === null)
      .sort((a, b) => latest(b).localeCompare(latest(a)) || a.roomId.localeCompare(b.roomId)),
  };
}
