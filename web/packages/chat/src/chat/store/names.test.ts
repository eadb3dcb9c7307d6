import { translator } from "@kodama/ui/i18n";
import { initials } from "@kodama/ui/text";
import { expect, test } from "vitest";
import { member, room, SELF } from "../../../test/values";
import { matchRooms } from "./matchRooms";
import { NO_MEMBERS, withMembers } from "./members";
import { isMuted } from "./muted";
import { nameOf, roomName } from "./names";
import { createChatStore } from "./store";

const group = (membersCount: number) => room({ roomType: "group", name: null, membersCount });

test.each([
  [1, [], "Group message", "グループメッセージ"],
  [2, ["Ken"], "Ken", "Ken"],
  [3, ["Ken", "Mei"], "Ken, Mei", "Ken、Mei"],
  [4, ["Ken", "Mei"], "Ken, Mei and 1 other", "Ken、Mei、ほか1人"],
  [6, ["Ken", "Mei"], "Ken, Mei and 3 others", "Ken、Mei、ほか3人"],
])("an unnamed group of %i is named after the other members", (count, others, en, ja) => {
  expect(roomName(group(count), translator("en"), others)).toBe(en);
  expect(roomName(group(count), translator("ja"), others)).toBe(ja);
});

test.each([
  ["mei ken", 1],
  ["Ken, Mei", 1],
  ["ken ann", 0],
])("the query %s matches %i group messages", (query, count) => {
  const users = ["Ken Mori", "Mei Sato"].map((displayName) => ({
    ...member(displayName),
    displayName,
  }));
  const state = {
    ...createChatStore(member(SELF)).getState(),
    users: new Map(users.map((user) => [user.userId, user])),
    groupMembers: new Map([["r1", users.map(({ userId }) => userId)]]),
  };
  expect(matchRooms([group(3)], query, [], state, translator("en"))).toHaveLength(count);
});

test("a room is muted permanently or until a given time", () => {
  const noon = Date.parse("2026-01-15T12:00:00Z");

  expect(isMuted(undefined, noon)).toBe(false);
  expect(isMuted({ level: "none" }, noon)).toBe(true);
  expect(isMuted({ mutedUntil: "2026-01-15T12:00:01Z" }, noon)).toBe(true);
  expect(isMuted({ mutedUntil: "2026-01-15T11:59:59Z" }, noon)).toBe(false);
});

test.each([
  ["Aiko Mori", true, "Aiko Mori (@aiko)"],
  ["ａｉｋｏ\u3000mori\u200b", true, "Aiko Mori (@aiko)"],
  ["Aiko Morita", true, "Aiko Mori"],
  ["Aiko Mori", false, "Aiko Mori"],
])("beside %j (in a shared room: %s), Aiko Mori is shown as %j", (displayName, isMember, shown) => {
  const users = [member("aiko", { displayName: "Aiko Mori" }), member("other", { displayName })];
  const state = {
    ...createChatStore(member(SELF)).getState(),
    users: new Map(users.map((user) => [user.userId, user])),
    rooms: new Map([["r1", room()]]),
    members: new Map([["r1", withMembers(NO_MEMBERS, users.slice(0, isMember ? 2 : 1), true)]]),
  };

  expect(nameOf(state, "aiko")).toBe(shown);
  expect(initials(shown)).toBe("AM");
});

test("namesakes with generated usernames differ by the end of their IDs", () => {
  const users = ["1338475", "1338476"].map((id) =>
    member(id, { username: `user-${id}`, displayName: "Aiko Mori" }),
  );
  const state = {
    ...createChatStore(member(SELF)).getState(),
    users: new Map(users.map((user) => [user.userId, user])),
    rooms: new Map([["r1", room()]]),
    members: new Map([["r1", withMembers(NO_MEMBERS, users, true)]]),
  };

  expect(nameOf(state, "1338475")).toBe("Aiko Mori (#8475)");
  expect(initials("Aiko Mori (#8475)")).toBe("AM");
});
