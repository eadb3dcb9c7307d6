import { expect, test } from "vitest";
import { message } from "../../../test/values";
import { withPin } from "./pins";

const pin = (seq: number, minute: number, rev = minute) =>
  message(seq, { rev, pinnedAt: `2026-01-15T03:${minute}:00.000Z` });

test("the most recently pinned message comes first", () => {
  const pins = [pin(1, 10), pin(7, 30), pin(3, 20)].reduce(withPin, []);
  expect(pins.map(({ seq }) => seq)).toEqual([7, 3, 1]);
});

test("an unpinned message is removed and stale revisions are ignored", () => {
  const pins = [pin(1, 10), pin(2, 20)];
  expect(withPin(pins, message(1, { rev: 30 }))).toEqual([pin(2, 20)]);
  expect(withPin(pins, message(1, { rev: 5 }))).toBe(pins);
  expect(withPin(pins, message(9, { rev: 40 }))).toBe(pins);
});

test("a pinned message shows its latest edit", () => {
  const edited = { ...pin(1, 10, 50), content: "new" };
  expect(withPin([pin(2, 20), pin(1, 10)], edited)).toEqual([pin(2, 20), edited]);
});
