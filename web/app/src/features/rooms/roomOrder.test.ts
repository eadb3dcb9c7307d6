import { expect, test } from "vitest";
import { room } from "../../../test/values";
import {
  applyLayout,
  EMPTY_ORDER,
  type OrderContext,
  orderRooms,
  type RoomOrder,
  toSections,
} from "./roomOrder";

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

function shown(places: RoomOrder, of = rooms) {
  const { unread, channels, directs } = toSections(of, places, "en");
  return [unread, channels, directs].map((section) => section.map(({ roomId }) => roomId));
}

const read = (room: (typeof rooms)[number]) => ({ ...room, unread: 0 });

test("unread rooms come first: mentions, then direct rooms, then the newest", () => {
  const places = orderRooms(EMPTY_ORDER, rooms, { ...CALM, isMentioned: (id) => id === "general" });

  expect(shown(places)).toEqual([["general", "ken", "tea"], [], ["few", "mei"]]);
});

test("a room that is read stays until the next one is opened", () => {
  const opened = orderRooms(orderRooms(EMPTY_ORDER, rooms, CALM), rooms, {
    ...CALM,
    openRoomId: "ken",
  });
  const after = rooms.map((room) => (room.roomId === "ken" ? read(room) : room));
  const looking = orderRooms(opened, after, { ...CALM, openRoomId: "ken" });
  expect(shown(looking, after)[0]).toEqual(["ken", "tea", "general"]);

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

test("lists a room once: as unread, else as a favorite, else in its first section", () => {
  const rooms = (...ids: string[]) => ids.map((roomId) => room({ roomId }));
  const sections = [
    { name: "One", roomIds: ["e", "left", "a", "b", "c"] },
    { name: "Two", roomIds: ["c"] },
  ];
  expect(
    applyLayout(
      { unread: rooms("a"), channels: rooms("b", "c", "d"), directs: rooms("e", "f") },
      { rev: 1, favorites: ["a", "b"], sections },
      undefined,
    ),
  ).toMatchObject({
    unread: rooms("a"),
    favorites: rooms("b"),
    custom: [{ rooms: rooms("e", "c") }, { rooms: [] }],
    channels: rooms("d"),
    directs: rooms("f"),
  });
});

test("a collapsed section shows only the open room", () => {
  const channels = [room({ roomId: "a" }), room({ roomId: "b" })];
  const sections = [{ name: "One", roomIds: ["a", "b"], collapsed: true }];
  expect(
    applyLayout({ unread: [], channels, directs: [] }, { rev: 1, favorites: [], sections }, "b"),
  ).toMatchObject({ custom: [{ rooms: [{ roomId: "b" }] }], channels: [] });
});
