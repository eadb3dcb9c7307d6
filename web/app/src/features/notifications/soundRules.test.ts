import { message, OTHER, room, SELF } from "@kodama/chat/testing";
import { expect, test } from "vitest";
import { isQuietHours, shouldPlaySound } from "./soundRules";

const NOON = new Date("2026-01-15T03:00:00Z"); // in Tokyo
const self = { userId: SELF, username: "ann", displayName: "Ann" };
const sent = {
  message: message(1, { content: "Hello" }),
  room: room(),
  self,
  general: { level: "all" },
  own: undefined,
  now: NOON,
} as const;
const large = {
  ...sent,
  room: room({ roomType: "channel", membersCount: 101 }),
  general: { level: "all", largeChannelLevel: "mentions" },
} as const;
const called = {
  ...sent,
  message: message(1, { content: "@ann, hello", mentions: [{ from: 0, to: 4, userId: SELF }] }),
};

test.each([
  ["what is said", sent, true],
  ["one's own words", { ...sent, message: message(1, { userId: SELF }) }, false],
  ["nothing at all", { ...called, general: { level: "none" } }, false],
  ["what calls nobody", { ...sent, general: { level: "mentions" } }, false],
  ["who calls", { ...called, general: { level: "mentions" } }, true],
  [
    "a direct talk",
    { ...sent, room: room({ roomType: "direct" }), general: { level: "mentions" } },
    true,
  ],
  [
    "a group message",
    { ...sent, room: room({ roomType: "group", name: null }), general: { level: "mentions" } },
    true,
  ],
  ["a room that is chosen", { ...sent, general: { level: "none" }, own: { level: "all" } }, true],
  ["a large channel", large, false],
  ["a large channel with its own level", { ...large, own: { level: "all" } }, true],
  ["a pause", { ...called, general: { level: "all", pausedUntil: "2026-01-15T04:00:00Z" } }, false],
  [
    "a past pause",
    { ...sent, general: { level: "all", pausedUntil: "2026-01-15T02:00:00Z" } },
    true,
  ],
  ["a muted room", { ...called, own: { mutedUntil: "2026-01-15T04:00:00Z" } }, false],
  ["a room that was muted", { ...sent, own: { mutedUntil: "2026-01-15T02:00:00Z" } }, true],
] as const)("%s: %#", (_, facts, expected) => {
  expect(facts.message.userId === SELF || facts.message.userId === OTHER).toBe(true);
  expect(shouldPlaySound(facts)).toBe(expected);
});

test.each([
  ["22:00", "07:00", "2026-01-15T14:00:00Z", true],
  ["22:00", "07:00", "2026-01-15T21:59:00Z", true],
  ["22:00", "07:00", "2026-01-15T22:00:00Z", false],
  ["12:00", "13:00", "2026-01-15T03:00:00Z", true],
  ["12:00", "13:00", "2026-01-15T04:00:00Z", false],
])("quiet hours from %s to %s apply at %s in Tokyo: %s", (from, to, now, expected) => {
  const quietHours = { from, to, timeZone: "Asia/Tokyo" };
  expect(isQuietHours({ level: "all", quietHours }, new Date(now))).toBe(expected);
});

test("a whole weekday can be quiet", () => {
  const quietHours = { from: "22:00", to: "07:00", timeZone: "Asia/Tokyo", days: [6, 7] };
  const isQuietAt = (now: string) => isQuietHours({ level: "all", quietHours }, new Date(now));
  expect(isQuietAt("2026-01-16T03:00:00Z")).toBe(false); // Friday
  expect(isQuietAt("2026-01-17T03:00:00Z")).toBe(true);
  expect(isQuietAt("2026-01-18T14:59:00Z")).toBe(true);
  expect(isQuietAt("2026-01-19T03:00:00Z")).toBe(false);
});
