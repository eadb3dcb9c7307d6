import { expect, test } from "vitest";
import { fold } from "./fold";
import { toRomaji } from "./romaji";

test.each([
  ["いちろう", "ichiro", "itirou", "ichirou"],
  ["さとう", "sato", "satou", "satoh"],
  ["しょうじ", "shoji", "syouzi", "shouji"],
  ["はっとり", "hattori"],
  ["ジェーン", "jen"],
  ["なんば", "namba", "nanba"],
  ["きょうこ", "kyoko"],
  ["チャット", "chatto", "tyatto"],
  ["ファン", "fan"],
  ["しんいち", "shin'ichi", "siniti"],
  ["ふじつか", "fujitsuka", "huzituka"],
])("%s matches its common romanizations", (kana, ...typed) => {
  for (const item of typed) {
    expect(toRomaji(fold(item))).toBe(toRomaji(fold(kana)));
  }
});

test("leaves other scripts unchanged", () => {
  expect(toRomaji(fold("森 Ben"))).toBe("森 ben");
});
