import { activityOf } from "@kodama/chat";
import type { Room } from "@kodama/client";
import { hasUnread } from "../../notifications/badge";

/** Bounds the rows that stay listed only because the user has opened their rooms. */
const MAX_OPENED = 20;

/** Decides which rooms a long section shows. Lower values come first. */
export const PRIORITY = { newMessage: 0, mention: 1, unread: 2, read: 3 } as const;

/** The values that place a room in the list. Opening or reading the room changes none of them. */
export interface Placement {
  readonly name: string;
  readonly priority: number;
  readonly activity: string;
  /** The activity when the room was first listed. */
  readonly firstActivity: string;
  /** Whether the room passes the "Unread only" filter. */
  readonly wasUnread: boolean;
}

export interface RoomOrder {
  /** Lacks the rooms that have arrived while the list is frozen. */
  readonly placements: ReadonlyMap<string, Placement>;
  /** The rooms that the user has opened, latest first. They are listed regardless of row limits. */
  readonly opened: readonly string[];
  /** The rooms that are listed even if their section is collapsed or the filter excludes them. */
  readonly pinned: readonly string[];
}

export const EMPTY_ORDER: RoomOrder = { placements: new Map(), opened: [], pinned: [] };

export interface OrderContext {
  readonly openRoomId: string | undefined;
  /** Whether the pointer is over the list. No placement changes meanwhile. */
  readonly isFrozen: boolean;
  /** Whether the rooms include a page that has just loaded. Its rooms are placed at once. */
  readonly isPageLoaded?: boolean;
  /** Whether read rooms leave the "Unread only" filter. */
  readonly dropsRead?: boolean;
}

/** Updates the placements. Only a new message or a new name moves a room. */
export function orderRooms(
  before: RoomOrder,
  rooms: readonly Room[],
  { openRoomId, isFrozen, isPageLoaded = false, dropsRead = false }: OrderContext,
): RoomOrder {
  const placements = new Map<string, Placement>();
  for (const room of rooms) {
    const known = before.placements.get(room.roomId);
    const next = isFrozen && (known || !isPageLoaded) ? known : place(room, known);
    if (next) {
      placements.set(room.roomId, dropsRead ? { ...next, wasUnread: hasUnread(room) } : next);
    }
  }
  const open = openRoomId === undefined ? [] : [openRoomId];
  const opened = [...new Set([...open, ...before.opened])];
  return {
    placements,
    opened: isFrozen ? opened : opened.slice(0, MAX_OPENED),
    pinned: isFrozen && !dropsRead ? [...new Set([...open, ...before.pinned])] : open,
  };
}

function place(room: Room, before: Placement | undefined): Placement {
  const activity = activityOf(room);
  const isUnread = hasUnread(room);
  const priority =
    isUnread && before && activity > before.activity
      ? PRIORITY.newMessage
      : room.unreadMentions
        ? PRIORITY.mention
        : isUnread || room.unreadThreads
          ? PRIORITY.unread
          : PRIORITY.read;
  return {
    name: room.name ?? "",
    priority: Math.min(priority, before?.priority ?? priority),
    activity,
    firstActivity: before?.firstActivity ?? activity,
    wasUnread: isUnread || !!before?.wasUnread,
  };
}
