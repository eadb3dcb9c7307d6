import { expect, test } from "vitest";
import { room } from "../../../../test/values";
import { EMPTY_LAYOUT } from "../sidebarLayout";
import { EMPTY_ORDER, type OrderContext, orderRooms, type RoomOrder } from "./roomOrder";
import { toSections } from "./sections";

const CALM: OrderContext = {
  openRoomId: undefined,
  isMentioned: () => false,
  isMuted: () => false,
};

function at(minute: number) {
  const timestamp = new Date(Date.UTC(2026, 0, 15, 3, minute)).toISOString();
  return { createdAt: timestamp };
}

const general = room({ roomId: "general", name: "general", unread: 3, ...at(1) });
const tea = room({ roomId: "tea", name: "Tea", unread: 1, ...at(5) });
const ken = room({ roomId: "ken", roomType: "direct", name: null, unread: 1, ...at(0) });
const mei = room({ roomId: "mei", roomType: "direct", name: null, ...at(4) });
const few = room({ roomId: "few", roomType: "group", name: null, ...at(9) });
const rooms = [general, tea, ken, mei, few];

const VIEW = { layout: EMPTY_LAYOUT, collapsed: [], language: "en", now: Date.UTC(2026, 0, 16) };

function shown(
  places: RoomOrder,
  of = rooms,
  view = VIEW,
  kinds = ["unreads", "channels", "directs"],
) {
  const sections = toSections(of, places, view);
  return kinds.map((wanted) =>
    sections.find(({ kind }) => kind === wanted)?.rooms.map(({ roomId }) => roomId),
  );
}

const read = (room: (typeof rooms)[number]) => ({ ...room, unread: 0 });

test("mentions lead the unread rooms, and unread direct rooms lead their section", () => {
  const places = orderRooms(EMPTY_ORDER, rooms, { ...CALM, isMentioned: (id) => id === "general" });

  expect(shown(places)).toEqual([["general", "tea"], [], ["ken", "few", "mei"]]);
});

test("a room that is read stays until the next one is opened", () => {
  const opened = orderRooms(orderRooms(EMPTY_ORDER, rooms, CALM), rooms, {
    ...CALM,
    openRoomId: "ken",
  });
  const after = rooms.map((room) => (room.roomId === "ken" ? read(room) : room));
  const looking = orderRooms(opened, after, { ...CALM, openRoomId: "ken" });
  expect(shown(looking, after)[2]).toEqual(["ken", "few", "mei"]);

  const next = orderRooms(looking, after, { ...CALM, openRoomId: "mei" });
  expect(shown(next, after)).toEqual([["tea", "general"], [], ["few", "mei", "ken"]]);
});

test("a room that is read on another device leaves the unread section at once", () => {
  const after = rooms.map((room) => (room.roomId === "tea" ? read(room) : room));

  expect(orderRooms(orderRooms(EMPTY_ORDER, rooms, CALM), after, CALM)).toEqual(
    orderRooms(EMPTY_ORDER, after, CALM),
  );
});

test("a room with an unread mention is unread even if its messages are read", () => {
  const calm = rooms.map(read);
  const places = orderRooms(EMPTY_ORDER, calm, { ...CALM, isMentioned: (id) => id === "tea" });

  expect(shown(places, calm)[0]).toEqual(["tea"]);
});

test("messages in the open room do not reorder the list", () => {
  const calm = rooms.map(read);
  const before = orderRooms(EMPTY_ORDER, calm, { ...CALM, openRoomId: "mei" });
  const busy = calm.map((item) =>
    item.roomId === "mei" ? { ...item, unread: 1, ...at(30) } : item,
  );

  expect(shown(orderRooms(before, busy, { ...CALM, openRoomId: "mei" }), busy)).toEqual(
    shown(before, calm),
  );
});

test("a muted room becomes unread only for a mention", () => {
  const muted = { ...CALM, isMuted: (id: string) => id === "tea" };

  expect(shown(orderRooms(EMPTY_ORDER, rooms, muted))[1]).toEqual(["tea"]);
  expect(shown(orderRooms(EMPTY_ORDER, rooms, { ...muted, isMentioned: () => true }))[0]).toContain(
    "tea",
  );
});

test("a room leaves the unread section as soon as it is muted", () => {
  const muted = { ...CALM, isMuted: (id: string) => id === "tea" };

  expect(shown(orderRooms(orderRooms(EMPTY_ORDER, rooms, CALM), rooms, muted))[1]).toEqual(["tea"]);
});

test("the open room also leaves when muted, unless it had a mention", () => {
  const open = { ...CALM, openRoomId: "tea" };
  const muted = { ...open, isMuted: (id: string) => id === "tea" };
  const called = { ...open, isMentioned: (id: string) => id === "tea" };
  const after = rooms.map((room) => (room.roomId === "tea" ? read(room) : room));

  expect(shown(orderRooms(orderRooms(EMPTY_ORDER, rooms, open), after, muted), after)[1]).toEqual([
    "tea",
  ]);
  expect(
    shown(orderRooms(orderRooms(EMPTY_ORDER, rooms, called), after, muted), after)[0],
  ).toContain("tea");
});

test("placement is idempotent", () => {
  const context = { ...CALM, openRoomId: "ken" };
  const once = orderRooms(EMPTY_ORDER, rooms, context);

  expect(orderRooms(once, rooms, context)).toEqual(once);
});

test("lists a room once: as a favorite, else in its first section, also while it is unread", () => {
  const sections = [
    { name: "One", roomIds: ["mei", "left", "tea", "general"] },
    { name: "Two", roomIds: ["general"] },
  ];
  const layout = { rev: 1, favorites: ["tea"], sections };
  expect(
    toSections(rooms, orderRooms(EMPTY_ORDER, rooms, CALM), { ...VIEW, layout }).map(
      ({ kind, rooms }) => [kind, ...rooms],
    ),
  ).toEqual([
    ["favorites", tea],
    ["custom", mei, general],
    ["custom"],
    ["directs", ken, few],
    ["unreads"],
    ["channels"],
    ["quiet"],
  ]);
});

test.each([
  [29, []],
  [30, ["mei"]],
])("after %i days, folds quiet rooms that are neither unread nor placed", (days, quiet) => {
  const view = {
    ...VIEW,
    layout: { ...EMPTY_LAYOUT, favorites: ["few"] },
    now: VIEW.now + days * 86_400_000,
  };
  expect(shown(orderRooms(EMPTY_ORDER, rooms, CALM), rooms, view, ["quiet"])).toEqual([quiet]);
});
