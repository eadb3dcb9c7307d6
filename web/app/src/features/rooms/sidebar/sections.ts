import { isDirectMessage, type Room, type SidebarLayout } from "@kodama/client";
import { activityOf } from "../../../chat/store/rooms";
import { nameComparator } from "../../../text/collation";
import type { RoomOrder } from "./roomOrder";

/** A room without a message for this long is listed under "More". */
const QUIET_MS = 30 * 86_400_000;

/** The rows that a section shows until the user asks for all. They keep every heading within reach. */
const ROW_LIMITS = { favorites: 30, custom: 30, directs: 8, unreads: 20, channels: 30, quiet: 30 };

export type SectionKind = keyof typeof ROW_LIMITS;

export interface Section {
  readonly kind: SectionKind;
  /** Set for a section that the user created. */
  readonly name: string | undefined;
  readonly collapsed: boolean;
  readonly rooms: readonly Room[];
  /** The rooms within the row limit: the unread ones, then the most recently active. */
  readonly preferred: ReadonlySet<Room>;
}

/** Lists each room once, in the sections of the sidebar from top to bottom. */
export function toSections(
  rooms: readonly Room[],
  order: RoomOrder,
  {
    layout,
    collapsed,
    language,
    now,
  }: {
    readonly layout: SidebarLayout;
    /** The collapsed default sections. */
    readonly collapsed: readonly string[];
    readonly language: string;
    readonly now: number;
  },
): readonly Section[] {
  const compare = nameComparator(language);
  const group = ({ roomId }: Room) => order.unread.get(roomId)?.group ?? 2;
  const latest = ({ roomId }: Room) =>
    order.unread.get(roomId)?.activity ?? order.activity.get(roomId) ?? "";
  const byId = (a: Room, b: Room) => a.roomId.localeCompare(b.roomId);
  const byName = (a: Room, b: Room) => compare(a.name ?? "", b.name ?? "") || byId(a, b);
  const isUnread = (room: Room) => order.unread.has(room.roomId);
  const rest = new Set(
    rooms.toSorted(
      (a, b) => group(a) - group(b) || latest(b).localeCompare(latest(a)) || byId(a, b),
    ),
  );

  const take = (
    kind: SectionKind,
    belongs: (room: Room) => boolean,
    sort?: typeof byId,
  ): Section => {
    const taken = [...rest].filter((room) => belongs(room) && rest.delete(room));
    return {
      kind,
      name: undefined,
      collapsed: collapsed.includes(kind),
      rooms: sort ? taken.toSorted(sort) : taken,
      preferred: new Set(taken.slice(0, ROW_LIMITS[kind])),
    };
  };
  const takeListed = (kind: SectionKind, ids: readonly string[]) =>
    take(
      kind,
      ({ roomId }) => ids.includes(roomId),
      (a, b) => ids.indexOf(a.roomId) - ids.indexOf(b.roomId),
    );

  const favorites = takeListed("favorites", layout.favorites);
  const custom = layout.sections.map(({ name, roomIds, collapsed = false }) => ({
    ...takeListed("custom", roomIds),
    name,
    collapsed,
  }));
  const quiet = take(
    "quiet",
    (room) =>
      !isUnread(room) && !room.unreadThreads && Date.parse(activityOf(room)) < now - QUIET_MS,
  );
  return [
    favorites,
    ...custom,
    take("directs", isDirectMessage),
    take("unreads", isUnread),
    take("channels", () => true, byName),
    quiet,
  ];
}
