import { expect, test } from "vitest";
import { findMentionCandidates } from "./mentionCandidates";

const people = [
  "佐藤 はる haru",
  "タナカ イチロウ ichi",
  "Ben Carter ben",
  "José Núñez jose",
  "千原 小春 koharu",
].map((line, i) => {
  const at = line.lastIndexOf(" ");
  return { userId: `${i}`, displayName: line.slice(0, at), username: line.slice(at + 1) };
});
const names = (requested: string) =>
  findMentionCandidates(requested, people, ["all", "everyone", "全員", "ぜんいん"]).map((who) =>
    who === "all" ? who : who.username,
  );

test.each([
  ["", ["haru", "ichi", "ben", "jose", "koharu", "all"]],
  ["はる", ["haru"]],
  ["ハル", ["haru"]],
  ["haru", ["haru", "koharu"]],
  ["ｈａｒｕ", ["haru", "koharu"]],
  ["藤", ["haru"]],
  ["たなか", ["ichi"]],
  ["ﾀﾅｶ", ["ichi"]],
  ["tanaka", ["ichi"]],
  ["たn", ["ichi"]],
  ["ichiro", ["ichi"]],
  ["cart", ["ben"]],
  ["nunez", ["jose"]],
  ["nu\u0301n\u0303ez", ["jose"]],
  ["al", ["all"]],
  ["ぜん", ["all"]],
  ["全", ["all"]],
  ["nobody", []],
])("%j finds %j", (requested, expected) => {
  expect(names(requested)).toEqual(expected);
});

test("does not match a generated username", () => {
  const managed = { userId: "17", username: "user-17", displayName: "Mika" };

  expect(findMentionCandidates("us", [managed], null)).toEqual([]);
});
