import { describe, expect, test } from "vitest";
import { parse } from "../../markdown/parse";
import { sanitizeText } from "../drafts/sanitize";
import { hasEmptyCodeBlock, isCodeBlockOpen, trimContent } from "./content";

/** Returns 300 seeded random sequences of the parts. */
function sequences(parts: readonly string[]): string[][] {
  let seed = 7;
  const next = (bound: number) => {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed % bound;
  };
  return Array.from({ length: 300 }, () =>
    Array.from({ length: 1 + next(7) }, () => parts[next(parts.length)] ?? ""),
  );
}

test.each([
  ["see\n```js\n \n```", true],
  ["> ```\n>\n> ```", true],
  ["```\n>>>\n```", false],
  ["```\na\n```\n\n```\nb\n```", false],
  ["````\n```\n```\n````", false],
  ["```", false],
])("%j has an empty code block: %s", (text, expected) => {
  expect(hasEmptyCodeBlock(text)).toBe(expected);
});

test("the check for empty code blocks agrees with the Markdown parser", () => {
  for (const lines of sequences(["```", "```", "````", "```js", "", " ", "x"])) {
    const text = lines.join("\n");
    const isShown = parse(text).some((block) => block.kind === "code" && block.text.trim() === "");
    expect(hasEmptyCodeBlock(text), text).toBe(isShown);
  }
});

test("repair makes any text sendable and changes nothing else", () => {
  const valid = ["a", "\n", "\t", "👩‍🌾", "𠮷", "\u00a0"];
  for (const parts of sequences(valid)) {
    expect(sanitizeText(parts.join(""))).toBe(parts.join(""));
  }
  for (const parts of sequences([...valid, "\0", "\v", "\u2028", "\ud83d", "\udc00"])) {
    const repaired = sanitizeText(parts.join(""));
    expect(repaired).not.toMatch(/[\0\v\u2028\p{Surrogate}]/u);
    expect(sanitizeText(repaired)).toBe(repaired);
  }
});

test.each([
  ["```", true],
  ["see\n```js\nrun()", true],
  ["> ```\n> a", true],
  ["Log: ```", true],
  ["```\na\n```", false],
  ["use ``` for code", false],
])("%j ends inside a code block: %s", (text, expected) => {
  expect(isCodeBlockOpen(text)).toBe(expected);
});

describe("the sent text", () => {
  test.each([
    ["  hello  ", "hello"],
    ["\n \n  if x:\n    y\n\n", "  if x:\n    y"],
    ["\t2\n1\t", "\t2\n1"],
    ["\ta", "\ta"],
    ["　字下げ", "字下げ"],
  ])("is trimmed: %j", (written, expected) => {
    expect(trimContent(written)).toBe(expected);
  });
});
