import { expect, test } from "vitest";
import { room } from "../../../test/values";
import { type Facts, NOWHERE, type Places, place, sections } from "./roomOrder";

const CALM: Facts = { openRoomId: undefined, isCalled: () => false, isMuted: () => false };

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

function shown(places: Places, of = rooms) {
  const { unread, channels, directs } = sections(of, places, "en");
  return [unread, channels, directs].map((section) => section.map(({ roomId }) => roomId));
}

const read = (one: (typeof rooms)[number]) => ({ ...one, unread: 0 });

test("unread rooms come first: who calls, then direct talks, then the newest", () => {
  const places = place(NOWHERE, rooms, { ...CALM, isCalled: (id) => id === "general" });

  expect(shown(places)).toEqual([["general", "ken", "tea"], [], ["few", "mei"]]);
});

test("a room that is read stays until the next one is opened", () => {
  const opened = place(place(NOWHERE, rooms, CALM), rooms, { ...CALM, openRoomId: "ken" });
  const after = rooms.map((one) => (one.roomId === "ken" ? read(one) : one));
  const looking = place(opened, after, { ...CALM, openRoomId: "ken" });
  expect(shown(looking, after)[0]).toEqual(["ken", "tea", "general"]);

  const next = place(looking, after, { ...CALM, openRoomId: "mei" });
  expect(shown(next, after)).toEqual([["tea", "general"], [], ["few", "mei", "ken"]]);
});

test("a room that is read on another device leaves the unread section at once", () => {
  const after = rooms.map((one) => (one.roomId === "tea" ? read(one) : one));

  expect(place(place(NOWHERE, rooms, CALM), after, CALM)).toEqual(place(NOWHERE, after, CALM));
});

test("a room with an unread mention is unread even if its messages are read", () => {
  const calm = rooms.map(read);
  const places = place(NOWHERE, calm, { ...CALM, isCalled: (id) => id === "tea" });

  expect(shown(places, calm)[0]).toEqual(["tea"]);
});

test("what arrives in the open room moves nothing", () => {
  const calm = rooms.map(read);
  const before = place(NOWHERE, calm, { ...CALM, openRoomId: "mei" });
  const busy = calm.map((one) => (one.roomId === "mei" ? { ...one, unread: 1, ...at(30) } : one));

  expect(shown(place(before, busy, { ...CALM, openRoomId: "mei" }), busy)).toEqual(
    shown(before, calm),
  );
});

test("a muted room comes up only for who calls", () => {
  const muted = { ...CALM, isMuted: (id: string) => id === "tea" };

  expect(shown(place(NOWHERE, rooms, muted))[1]).toEqual(["tea"]);
  expect(shown(place(NOWHERE, rooms, { ...muted, isCalled: () => true }))[0]).toContain("tea");
});

test("a muted room goes back as soon as it is known to be muted", () => {
  const muted = { ...CALM, isMuted: (id: string) => id === "tea" };

  expect(shown(place(place(NOWHERE, rooms, CALM), rooms, muted))[1]).toEqual(["tea"]);
});

test("so does the one that is open, unless somebody called there", () => {
  const open = { ...CALM, openRoomId: "tea" };
  const muted = { ...open, isMuted: (id: string) => id === "tea" };
  const called = { ...open, isCalled: (id: string) => id === "tea" };
  const after = rooms.map((one) => (one.roomId === "tea" ? read(one) : one));

  expect(shown(place(place(NOWHERE, rooms, open), after, muted), after)[1]).toEqual(["tea"]);
  expect(shown(place(place(NOWHERE, rooms, called), after, muted), after)[0]).toContain("tea");
});

test("placing twice is placing once", () => {
  const facts = { ...CALM, openRoomId: "ken" };
  const once = place(NOWHERE, rooms, facts);

  expect(place(once, rooms, facts)).toEqual(once);
});
