import { expect, test } from "vitest";
import { closeCodeBlock, revealMore } from "./partialText";

test("every step reveals more, and only whole characters", () => {
  const text = "a🌲🌲木".repeat(20);
  for (let shown = 0; shown < text.length; shown++) {
    expect(revealMore(text, shown).length).toBeGreaterThan(shown);
    expect(revealMore(text, shown)).not.toMatch(/\p{Surrogate}/u);
  }
});

test.each([
  ["Run\n```sh\nls", "Run\n```\nls\n```"],
  ["```sh\nls\n``", "```\nls\n```"],
  ["````md\n```\na", "````\n```\na\n````"],
  ["```sh\nls\n```\nDone", "```sh\nls\n```\nDone"],
  ["```inline```", "```inline```"],
])("closes only an open code block: %j", (text, closed) => {
  expect(closeCodeBlock(text)).toBe(closed);
});
