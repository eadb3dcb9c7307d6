import { room } from "@kodama/chat/testing";
import type { Room } from "@kodama/client";
import { expect, test } from "vitest";
import { EMPTY_LAYOUT } from "../sidebarLayout";
import { EMPTY_ORDER, type OrderContext, orderRooms } from "./roomOrder";
import { type SectionOptions, toSections } from "./sections";

const at = (minute: number) => ({
  createdAt: new Date(Date.UTC(2026, 0, 15, 3, minute)).toISOString(),
});

const general = room({ roomId: "general", name: "general", unread: 3, ...at(1) });
const tea = room({ roomId: "tea", name: "Tea", unread: 1, ...at(5) });
const ken = room({ roomId: "ken", roomType: "direct", name: null, unread: 1, ...at(0) });
const mei = room({ roomId: "mei", roomType: "direct", name: null, ...at(4) });
const few = room({ roomId: "few", roomType: "group", name: null, ...at(9) });
const rooms = [general, tea, ken, mei, few];
const ALL = ["few", "mei", "ken", "general", "tea"];

/** Forty channels, of which the first ten are beyond the row limit. */
const many = Array.from({ length: 40 }, (_, i) =>
  room({ roomId: `${10 + i}`, name: `${10 + i}`, ...at(i) }),
);

const OPTIONS: SectionOptions = {
  layout: EMPTY_LAYOUT,
  collapsed: [],
  unreadOnly: false,
  latestFirst: false,
  language: "en",
  now: Date.UTC(2026, 0, 16),
};

/** Returns a function that applies the next state of the rooms and returns the visible rows. */
function list(options: Partial<SectionOptions> = {}) {
  let order = EMPTY_ORDER;
  return (of: readonly Room[], context: Partial<OrderContext> = {}) => {
    order = orderRooms(order, of, { openRoomId: undefined, isFrozen: false, ...context });
    return toSections(of, order, { ...OPTIONS, ...options }).flatMap(({ rooms, shown }) =>
      rooms.filter((room) => shown.has(room)).map(({ roomId }) => roomId),
    );
  };
}

const change = (of: readonly Room[], roomId: string, fields: Partial<Room>) =>
  of.map((room) => (room.roomId === roomId ? { ...room, ...fields } : room));
const read = (of: readonly Room[]) => of.map((room) => ({ ...room, unread: 0, unreadMentions: 0 }));
const NEW_MESSAGE = { unread: 1, ...at(50) };

test("direct messages are listed by activity and channels by name, whether unread or not", () => {
  expect(list()(change(rooms, "tea", { unreadMentions: 1 }))).toEqual(ALL);
});

test.each([false, true])("opening and reading move no row (unread only: %s)", (unreadOnly) => {
  const next = list({ unreadOnly });
  const all = [...rooms, ...change(many, "10", { unread: 1 })];
  const rows = next(all);
  expect(rows).toContain("10");
  for (const openRoomId of rows) {
    expect(next(read(all), { openRoomId })).toEqual(rows);
  }
});

test.each([
  [false, ALL],
  [true, ["ken", "few", "mei", "general", "tea"]],
])("a message moves a direct message only in a list with times (%s)", (latestFirst, rows) => {
  const next = list({ latestFirst });
  next(rooms);
  expect(next(change(rooms, "ken", NEW_MESSAGE))).toEqual(rows);
});

test("a hidden room with a new message appears once the pointer has left", () => {
  const next = list();
  const rows = next(many);
  const after = change(change(many, "10", NEW_MESSAGE), "30", { name: "Renamed" });
  expect(next(after, { isFrozen: true })).toEqual(rows);
  expect(next(after).slice(0, 2)).toEqual(["10", "21"]);
});

test("a new room is listed last until the pointer has left, unless it came with a page", () => {
  const next = list();
  next([general, tea]);
  const paged = next([general, tea, mei], { isFrozen: true, isPageLoaded: true });
  expect(paged).toEqual(["mei", "general", "tea"]);
  expect(next([general, tea, mei, few], { isFrozen: true })).toEqual([...paged, "few"]);
  expect(next([general, tea, mei, few])).toEqual(["few", ...paged]);
});

test("a room beyond the row limit stays listed after the user has left it", () => {
  const next = list();
  const rows = next(many, { openRoomId: "10" });
  expect(rows).toHaveLength(31);
  expect(next(many, { openRoomId: "30" })).toEqual(rows);
});

test("the previous room stays in its collapsed section until the pointer has left", () => {
  const next = list({ collapsed: ["directs"] });
  const rows = next(rooms, { openRoomId: "mei" });
  expect(next(rooms, { openRoomId: "tea", isFrozen: true })).toEqual(rows);
  expect(next(rooms, { openRoomId: "tea" })).toEqual(["general", "tea"]);
});

test("the filter lists the open room, and a muted room only for a mention", () => {
  const muted = change(rooms, "tea", { notificationSettings: { level: "none" } });
  const next = list({ unreadOnly: true });
  expect(next(muted, { openRoomId: "mei" })).toEqual(["mei", "ken", "general"]);
  expect(next(change(read(muted), "tea", { unreadMentions: 1 }), { dropsRead: true })).toEqual([
    "tea",
  ]);
});

const sectionsOf = (options: Partial<SectionOptions>) =>
  toSections(rooms, orderRooms(EMPTY_ORDER, rooms, { openRoomId: undefined, isFrozen: false }), {
    ...OPTIONS,
    ...options,
  });

test("lists a room once: as a favorite, else in its first section", () => {
  const sections = [
    { name: "One", roomIds: ["mei", "left", "tea", "general"] },
    { name: "Two", roomIds: ["general"] },
  ];
  const layout = { rev: 1, favorites: ["tea"], sections };
  expect(sectionsOf({ layout }).map(({ kind, rooms }) => [kind, ...rooms])).toEqual([
    ["favorites", tea],
    ["custom", mei, general],
    ["custom"],
    ["directs", few, ken],
    ["channels"],
    ["quiet"],
    ["arrived"],
  ]);
});

const quietAfter = (days: number, of: readonly Room[], layout = EMPTY_LAYOUT) =>
  toSections(of, orderRooms(EMPTY_ORDER, of, { openRoomId: undefined, isFrozen: false }), {
    ...OPTIONS,
    layout,
    now: OPTIONS.now + days * 86_400_000,
  })
    .find(({ kind }) => kind === "quiet")
    ?.rooms.map(({ roomId }) => roomId);

test.each([
  [29, []],
  [30, ["12", "11"]],
])("after %i days, folds the quiet rooms that are neither unread nor placed", (days, quiet) => {
  const channels = change(many.slice(0, 33), "13", { unread: 1 });
  expect(quietAfter(days, channels, { ...EMPTY_LAYOUT, favorites: ["10"] })).toEqual(quiet);
});

test("folds no room while its section has space, as after an import of old history", () => {
  expect(quietAfter(900, [mei, few, ...many.slice(0, 30)])).toEqual([]);
});
