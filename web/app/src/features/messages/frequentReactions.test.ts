import { expect, test } from "vitest";
import { GOT_IT, type Often, withUse } from "./frequentReactions";

const first: Often = { signs: [GOT_IT, "👍", "🙏", "😊"], uses: {} };
const use = (signs: readonly string[], from = first) => signs.reduce(withUse, from);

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
