import { expect, test } from "vitest";
import { type FrequentReactions, GOT_IT, withUse } from "./frequentReactions";

const first: FrequentReactions = { signs: [GOT_IT, "👍", "🙏", "😊"], uses: {} };
const use = (emojis: readonly string[], from = first) => emojis.reduce(withUse, from);

test("what is used often takes the place of what is not, and the others stay where they are", () => {
  expect(use(["🎉"]).signs).toEqual([GOT_IT, "👍", "🙏", "🎉"]);
  expect(use(["😊", "🙏", "👍", GOT_IT, "🎉"]).signs).toEqual(first.signs);
  expect(use(["😊", "🙏", "👍", GOT_IT, "🎉", "🎉"]).signs).toEqual([GOT_IT, "👍", "🙏", "🎉"]);
});

test("habits change", () => {
  const once = use(Array(100).fill("👍"));
  const now = use(Array(200).fill("👀"), once);
  expect(now.signs).toContain("👀");
  expect(Object.keys(now.uses)).toEqual(["👀"]);
});
