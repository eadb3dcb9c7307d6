import { expect, test } from "vitest";
import { emojiNamed, findEmoji, loadEmoji } from "./emoji";

const all = await loadEmoji();

test.each([
  ["tada", "🎉"],
  ["+1", "👍️"],
  ["pray", "🙏"],
  ["thank", "🙏"],
  ["ありがとう", "🙏"],
  ["祈り", "🙏"],
  ["いのり", "🙏"],
  ["ワライ", "🤣"],
  ["わらい", "🤣"],
  ["わらい", "😂"],
  ["感謝", "🙏"],
  ["thank you", "🙏"],
  ["がんばれ", "💪"],
  ["congrats", "🎉"],
  ["確認", "✅️"],
  ["拍手", "👏"],
  ["寿司", "🍣"],
  ["すし", "🍣"],
  ["ＦＩＲＥ", "🔥"],
])("%s finds %s", (wanted, sign) => {
  expect(findEmoji(all, wanted, 24).map((emoji) => emoji.sign)).toContain(sign);
});

test.each([
  ["わら", "😀"],
  ["りょうかい", "🫡"],
  ["かんぱい", "🍻"],
  ["かんしゃ", "🙏"],
  ["かぎ", "🔑"],
  ["ねこ", "🐈️"],
  ["はーと", "♥️"],
])("%s finds %s first", (wanted, sign) => {
  expect(findEmoji(all, wanted, 8)[0]?.sign).toBe(sign);
});

test("what has no emoji finds none, rather than any that begins alike", () => {
  expect(findEmoji(all, "にちようび", 8)).toEqual([]);
  expect(findEmoji(all, "だいじょうぶ", 8)).toEqual([]);
});

test("the nearest comes first", () => {
  expect(findEmoji(all, "heart", 1)[0]?.names).toContain("heart");
  expect(findEmoji(all, "qqq", 8)).toEqual([]);
  expect(emojiNamed(all, "tada")?.sign).toBe("🎉");
  expect(emojiNamed(all, "祈り")).toMatchObject({ sign: "🙏", japanese: "祈り" });
  expect(emojiNamed(all, "qqq")).toBeUndefined();
});
