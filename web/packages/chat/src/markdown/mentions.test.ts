import type { Mention } from "@kodama/client";
import { expect, test } from "vitest";
import { withMentions } from "./mentions";
import { parse, plainText } from "./parse";

/** Returns the marked mentions of a text, with their user IDs. */
function marked(source: string, ...mentions: Mention[]): unknown[] {
  const found: unknown[] = [];
  JSON.stringify(withMentions(parse(source), source, mentions), (_, value) => {
    if (value?.kind === "name") {
      found.push([value.text, value.userId]);
    }
    return value;
  });
  return found;
}

test("marks mentions at their code point offsets", () => {
  expect(
    marked("🎉はい@annさん、@all", { from: 3, to: 7, userId: "1" }, { from: 10, to: 14 }),
  ).toEqual([
    ["@ann", "1"],
    ["@all", null],
  ]);
});

test("does not mark the same text elsewhere", () => {
  const source = "`@ann` mail@ann **@ann** @anna";
  const from = source.indexOf("**@ann") + 2;
  const once = withMentions(parse(source), source, [{ from, to: from + 4, userId: "1" }]);
  expect(marked(source, { from, to: from + 4, userId: "1" })).toEqual([["@ann", "1"]]);
  expect(JSON.stringify(once)).toContain('"kind":"strong","children":[{"kind":"name"');
});

test("a name in a link's URL is never marked and hides no later mention", () => {
  expect(marked("https://x.test/@ann", { from: 15, to: 19, userId: "1" })).toEqual([]);
  expect(marked("[a](https://x.test/@ann) @ann", { from: 25, to: 29, userId: "1" })).toEqual([
    ["@ann", "1"],
  ]);
});

test("plain text has the display names of known users", () => {
  const users = new Map([["1", { userId: "1", username: "aiko", displayName: "Aiko *Mori*" }]]);
  const mentions = [
    { from: 2, to: 7, userId: "1" },
    { from: 10, to: 14, userId: "2" },
    { from: 15, to: 19 },
  ];
  expect(plainText("**@aiko** @ken @all `@aiko`", mentions, users)).toBe(
    "@Aiko *Mori* @ken @all @aiko",
  );
});
