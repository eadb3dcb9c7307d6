import { isDirectMessage, type Room, type SidebarLayout } from "@kodama/client";
import { nameComparator } from "@kodama/ui/text";
import { type Placement, PRIORITY, type RoomOrder } from "./roomOrder";

/** A room without a message for this long is listed under "More" if its section is full. */
const QUIET_MS = 30 * 86_400_000;

/** The rows that a section shows until the user asks for all. They keep every heading within reach. */
const ROW_LIMITS = { favorites: 30, custom: 30, directs: 8, channels: 30, quiet: 30 };

export interface Section {
  /** `arrived` has the rooms that the user has joined while the pointer is over the list. */
  readonly kind: keyof typeof ROW_LIMITS | "arrived";
  /** Set for a section that the user created. */
  readonly name: string | undefined;
  readonly collapsed: boolean;
  readonly rooms: readonly Room[];
  /** The rooms that are shown until the user expands the section or asks for all. */
  readonly shown: ReadonlySet<Room>;
}

export interface SectionOptions {
  readonly layout: SidebarLayout;
  /** The collapsed default sections. */
  readonly collapsed: readonly string[];
  readonly unreadOnly: boolean;
  /** Whether a new message moves a direct message to the top, as in a list that shows times. */
  readonly latestFirst: boolean;
  readonly language: string;
  readonly now: number;
}

type Entry = Placement & { readonly room: Room };

/** Lists each room once, in the sections of the sidebar from top to bottom. */
export function toSections(
  rooms: readonly Room[],
  { placements, opened, pinned }: RoomOrder,
  { layout, collapsed, unreadOnly, latestFirst, language, now }: SectionOptions,
): readonly Section[] {
  const compare = nameComparator(language);
  const byId = (a: Entry, b: Entry) => a.room.roomId.localeCompare(b.room.roomId);
  const byName = (a: Entry, b: Entry) => compare(a.name, b.name) || byId(a, b);
  const time = latestFirst ? "activity" : "firstActivity";
  const byTime = (a: Entry, b: Entry) => b[time].localeCompare(a[time]) || byId(a, b);
  const entries = rooms.flatMap((room) => {
    const placement = placements.get(room.roomId);
    const passes = !unreadOnly || placement?.wasUnread || pinned.includes(room.roomId);
    return placement && passes ? { ...placement, room } : [];
  });
  const rest = new Set(
    entries.sort(
      (a, b) => a.priority - b.priority || b.activity.localeCompare(a.activity) || byId(a, b),
    ),
  );

  const take = (
    kind: keyof typeof ROW_LIMITS,
    belongs: (entry: Entry) => boolean,
    sort: typeof byId,
    { name, isCollapsed = collapsed.includes(kind) }: { name?: string; isCollapsed?: boolean } = {},
  ): Section => {
    const taken = [...rest].filter((entry) => belongs(entry) && rest.delete(entry));
    const shown = taken.filter(({ room: { roomId } }, index) =>
      isCollapsed ? pinned.includes(roomId) : index < ROW_LIMITS[kind] || opened.includes(roomId),
    );
    return {
      kind,
      name,
      collapsed: isCollapsed,
      rooms: taken.sort(sort).map(({ room }) => room),
      shown: new Set(shown.map(({ room }) => room)),
    };
  };
  const listedIn = (ids: readonly string[]) =>
    [
      ({ room }: Entry) => ids.includes(room.roomId),
      (a: Entry, b: Entry) => ids.indexOf(a.room.roomId) - ids.indexOf(b.room.roomId),
    ] as const;

  const favorites = take("favorites", ...listedIn(layout.favorites));
  const custom = layout.sections.map(({ name, roomIds, collapsed: isCollapsed = false }) =>
    take("custom", ...listedIn(roomIds), { name, isCollapsed }),
  );
  const overflow = new Set([
    ...[...rest].filter(({ room }) => isDirectMessage(room)).slice(ROW_LIMITS.directs),
    ...[...rest].filter(({ room }) => !isDirectMessage(room)).slice(ROW_LIMITS.channels),
  ]);
  const isQuiet = ({ priority, activity }: Entry) =>
    priority === PRIORITY.read && Date.parse(activity) < now - QUIET_MS;
  const quiet = take("quiet", (entry) => overflow.has(entry) && isQuiet(entry), byTime);
  const arrived = rooms.filter(({ roomId }) => !placements.has(roomId));
  return [
    favorites,
    ...custom,
    take("directs", ({ room }) => isDirectMessage(room), byTime),
    take("channels", () => true, byName),
    quiet,
    { kind: "arrived", name: undefined, collapsed: false, rooms: arrived, shown: new Set(arrived) },
  ];
}
