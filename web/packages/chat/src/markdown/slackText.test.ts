import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { plainText } from "./parse";

/** A server test checks that the converter produces this Markdown. */
const EXAMPLES: readonly { markdown: string; shown: string }[] = JSON.parse(
  readFileSync(join(import.meta.dirname, "../../../../../docs/wire/slack-text.json"), "utf8"),
);

test.each(EXAMPLES)("shows the converted text $markdown as $shown", ({ markdown, shown }) => {
  expect(plainText(markdown)).toBe(shown);
});

test("keeps the backslashes of a link in code", () => {
  const link = String.raw`[\[a\]](https://example.com)`;
  expect(plainText(`\`${link}\``)).toBe(link);
});
