import { expect, test } from "vitest";
import { type FrequentReactions, GOT_IT, toolbarReactions, withUse } from "./frequentReactions";

const first: FrequentReactions = { signs: [GOT_IT, "👍", "🙏", "😊"], uses: {} };
const use = (emojis: readonly string[], from = first) => emojis.reduce(withUse, from);

test("a frequent reaction replaces a rare one, and the others keep their positions", () => {
  expect(use(["🎉"]).signs).toEqual([GOT_IT, "👍", "🙏", "🎉"]);
  expect(use(["😊", "🙏", "👍", GOT_IT, "🎉"]).signs).toEqual(first.signs);
  expect(use(["😊", "🙏", "👍", GOT_IT, "🎉", "🎉"]).signs).toEqual([GOT_IT, "👍", "🙏", "🎉"]);
});

test("old usage decays", () => {
  const once = use(Array(100).fill("👍"));
  const now = use(Array(200).fill("👀"), once);
  expect(now.signs).toContain("👀");
  expect(Object.keys(now.uses)).toEqual(["👀"]);
});

test("the toolbar has the two most used reactions, in their usual order", () => {
  const signs = ["a", "b", "c", "d"];
  expect(toolbarReactions({ signs, uses: {} })).toEqual(["a", "b"]);
  expect(toolbarReactions({ signs, uses: { d: 5, b: 2 } })).toEqual(["b", "d"]);
});
