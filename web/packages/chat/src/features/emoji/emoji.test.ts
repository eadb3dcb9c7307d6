import { expect, test } from "vitest";
import { findEmoji, findEmojiByName, loadEmoji } from "./emoji";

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
])("%s finds %s", (requested, sign) => {
  expect(findEmoji(all, requested, 24).map((emoji) => emoji.glyph)).toContain(sign);
});

test.each([
  ["thumb", "👍️"],
  ["thumbs", "👍️"],
  ["thumbs up", "👍️"],
  ["thumbs d", "👎️"],
  ["わら", "😀"],
  ["りょうかい", "🫡"],
  ["かんぱい", "🍻"],
  ["かんしゃ", "🙏"],
  ["かぎ", "🔑"],
  ["ねこ", "🐈️"],
  ["はーと", "♥️"],
])("%s finds %s first", (requested, emoji) => {
  expect(findEmoji(all, requested, 8)[0]?.glyph).toBe(emoji);
});

test("a word without an emoji matches nothing, not a similar prefix", () => {
  expect(findEmoji(all, "にちようび", 8)).toEqual([]);
  expect(findEmoji(all, "だいじょうぶ", 8)).toEqual([]);
});

test("the best match comes first", async () => {
  expect(findEmoji(all, "heart", 1)[0]?.names).toContain("heart");
  expect(findEmoji(all, "qqq", 8)).toEqual([]);
  expect(findEmojiByName(all, "tada")?.glyph).toBe("🎉");
  expect(findEmojiByName(await loadEmoji("ja"), "祈り")).toMatchObject({
    glyph: "🙏",
    label: "祈り",
  });
  expect(findEmojiByName(all, "qqq")).toBeUndefined();
});

test.each([
  ["de", "danke", "🙏"],
  ["de", "pray", "🙏"],
  ["ar", "pray", "🙏"],
  ["zh-Hant", "謝謝", "🙏"],
  ["pt-BR", "Brasil", "🇧🇷"],
] as const)("in %s, %s finds %s", async (language, query, glyph) => {
  expect(findEmoji(await loadEmoji(language), query, 8).map(({ glyph }) => glyph)).toContain(glyph);
});
