import type { Room } from "@kodama/client";
import { activityOf } from "../../../chat/store/rooms";

/** A room's sort key among the unread rooms. */
interface Rank {
  /** 0 for rooms with a mention, 1 for the rest. */
  readonly group: 0 | 1;
  readonly activity: string;
}

/** The order of all rooms, frozen when the current room was opened. */
export interface RoomOrder {
  readonly openRoomId: string | undefined;
  readonly unread: ReadonlyMap<string, Rank>;
  /** Each room's latest activity, which orders the remaining rooms. */
  readonly activity: ReadonlyMap<string, string>;
}

export const EMPTY_ORDER: RoomOrder = {
  openRoomId: undefined,
  unread: new Map(),
  activity: new Map(),
};

export interface OrderContext {
  readonly openRoomId: string | undefined;
  /** Whether the room has an unread mention of the user. */
  readonly isMentioned: (roomId: string) => boolean;
  readonly isMuted: (roomId: string) => boolean;
}

/**
 * Updates the room order. Rooms enter and leave the unread section immediately. All other
 * reordering waits until another room is opened, so that the list does not shift while the user
 * looks at it.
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
    const now = activityOf(room);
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
        group: called ? 0 : 1,
        activity: now,
      });
    }
  }
  return { openRoomId, unread, activity };
}
