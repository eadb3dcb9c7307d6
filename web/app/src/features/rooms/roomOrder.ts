import type { Room, SidebarLayout, SidebarSection } from "@kodama/client";

/** A room's sort key in the unread section. */
interface Rank {
  /** 0 for rooms with a mention, 1 for direct rooms, 2 for the rest. */
  readonly group: 0 | 1 | 2;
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
 * Groups the rooms. Unread rooms come first: mentions, then direct rooms, then the newest. Next are
 * named channels and groups, by name. Last are direct rooms and unnamed groups, by latest activity.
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

export interface ArrangedSections extends Sections {
  readonly favorites: readonly Room[];
  readonly custom: readonly (SidebarSection & { readonly rooms: readonly Room[] })[];
}

/** Moves read rooms to the favorites, or else to their section. A collapsed section shows only the open room. */
export function applyLayout(
  { unread, channels, directs }: Sections,
  layout: SidebarLayout,
  openRoomId: string | undefined,
): ArrangedSections {
  const rest = new Map([...channels, ...directs].map((room) => [room.roomId, room]));
  const take = (ids: readonly string[]) =>
    ids.flatMap((id) => {
      const room = rest.get(id);
      rest.delete(id);
      return room ?? [];
    });
  return {
    unread,
    favorites: take(layout.favorites),
    custom: layout.sections.map((section) => ({
      ...section,
      rooms: take(section.roomIds).filter(
        (room) => !section.collapsed || room.roomId === openRoomId,
      ),
    })),
    channels: channels.filter((room) => rest.has(room.roomId)),
    directs: directs.filter((room) => rest.has(room.roomId)),
  };
}
