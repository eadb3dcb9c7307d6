import type { User } from "@kodama/client";
import { expect, test, vi } from "vitest";
import { member, message, SELF } from "../../../test/values";
import { missedMentions } from "./missedMentions";

const USERS: readonly User[] = [
  ...["ken", "mei", "mei.sato", "allen", "田中", SELF].map((name) => member(name)),
  member("gone", { deactivated: true }),
  // More than a page of names that start alike.
  ...Array.from({ length: 120 }, (_, i) => member(`a-${i}`)),
  member("a.z"),
];
const NOTIFIED = ["ken", "gone"].map((userId) => ({ from: 0, to: 0, userId }));

const findUsers = async (query: string, { limit = 20 } = {}) =>
  USERS.filter(({ username }) => username.startsWith(query)).slice(0, limit);

test.each([
  ["@ken @mei @mei", ["mei"]],
  ["@gone", ["gone"]],
  ["Ask @Mei.", ["mei"]],
  ["@mei.sato", ["mei.sato"]],
  ["＠ｍｅｉさん、@田中さんお願いします", ["mei", "田中"]],
  ["> **@mei**\n\n- @gone", ["mei", "gone"]],
  ["@a.z", ["a.z"]],
  [`@all @nobody @meiko @mei_ @${SELF}`, []],
  ["`@mei` and\n```\n@gone\n```", []],
  ["ann@mei.example https://example.com/@mei www.example.com/@gone", []],
])("%j misses %j", async (content, expected) => {
  const sent = message(1, { userId: SELF, content, mentions: NOTIFIED });
  const missed = await missedMentions(sent, findUsers);
  expect(missed.map(({ username }) => username)).toEqual(expected);
});

test("a message without mentions causes no request", async () => {
  const search = vi.fn(findUsers);
  await missedMentions(message(1, { content: "@all write to ann@example.com" }), search);
  expect(search).not.toHaveBeenCalled();
});
