import { expect, test } from "vitest";
import { shortcodeAt, tokenAt } from "./token";

test.each([
  ["@", "person", ""],
  ["hello @be", "person", "be"],
  ["田中さん@けん", "person", "けん"],
  ["＠ｋｅｎ", "person", "ｋｅｎ"],
  ["ann@example", null, ""],
  ["@ben thanks", null, ""],
  [":ta", "emoji", "ta"],
  ["いいね :わ", "emoji", "わ"],
  ["：祈", "emoji", "祈"],
  [":+1", "emoji", "+1"],
  [":-1", "emoji", "-1"],
  [":do", "emoji", "do"],
  [":D", null, ""],
  [":)", null, ""],
  ["10:30", null, ""],
  ["件名:予定", null, ""],
  ["https://a", null, ""],
  ["::ab", null, ""],
])("%j yields the token %s %j", (text, kind, requested) => {
  const token = tokenAt(text, text.length);
  expect(token?.kind ?? null).toBe(kind);
  expect(token?.query ?? "").toBe(requested);
  if (token) {
    expect(text.slice(token.from + 1, token.to)).toBe(requested);
  }
});

test("recognizes a completed shortcode", () => {
  expect(shortcodeAt("ありがとう:祈り:", 9)).toEqual({ from: 5, name: "祈り" });
  expect(shortcodeAt("a :tada:", 8)).toEqual({ from: 2, name: "tada" });
  expect(shortcodeAt("12:30:", 6)).toBeNull();
  expect(shortcodeAt("a: b:", 5)).toBeNull();
});

/** Returns the suggestions and replacements that occur while a text is typed. */
function whileTyping(text: string) {
  const prefixes = Array.from(text, (_, index) => text.slice(0, index + 1));
  return {
    suggested: prefixes.flatMap((typed) => tokenAt(typed, typed.length)?.kind ?? []),
    replaced: prefixes.flatMap((typed) => shortcodeAt(typed, typed.length)?.name ?? []),
  };
}

test.each([
  "use std::thread::spawn",
  "fine :-D :-P :-o :-S",
  "ha :DD :DDD :pp :xD :Þ ：ＤＤ",
  "12:30:45",
  "a:b:c",
  "host:100:200",
  "比率:100:200",
  "listen :8080",
  "fe80::a:b:100:1",
  "00:1a:ab:cd:ee:ff",
  "grep [[:space:]]",
  "GET /users/:id",
  "https://x.test/@ann",
  "https://x.test/:smile:",
  "see medium.com/@ann",
  "`:smile: @ann`",
  "`a :smile: @ann",
  "```\na\n\n:smile: @ann",
])("nothing is suggested or replaced while typing %j", (text) => {
  expect(whileTyping(text)).toEqual({ suggested: [], replaced: [] });
});

test.each([":smile:", "a :smile:", "ありがとう:smile:", "`a` :smile:", "```\na\n```\n:smile:"])(
  "the shortcode is replaced while typing %j",
  (text) => {
    expect(whileTyping(text).replaced).toEqual(["smile"]);
  },
);

test("nothing is suggested when the caret returns into code", () => {
  expect(tokenAt("`a @an` b", 6)).toBeNull();
  expect(shortcodeAt("```\n:tada:\n```", 10)).toBeNull();
});
