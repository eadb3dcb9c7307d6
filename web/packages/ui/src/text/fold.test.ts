import { expect, test } from "vitest";
import { fold, matchRanges, matchRank } from "./fold";

test.each([
  ["ﾀﾅｶ", "たなか"],
  ["タナカ　イチロウ", "たなか いちろう"],
  ["Ｂｅｎ", "ben"],
  ["José", "jose"],
  ["Jose\u0301", "jose"],
  ["ガ", "が"],
  ["カ\u3099", "が"],
  ["ｶﾞ", "が"],
  ["  a \n b ", "a b"],
  ["か\u309b", "が"],
  ["ヴ", "う\u3099"],
  ["Ærøskøbing", "aeroskobing"],
  ["Łódź", "lodz"],
  ["STRASSE", "straße"],
  ["ΟΔΟΣ", "οδός"],
  ["İstanbul", "istanbul"],
  ["ёлка", "елка"],
  ["a\u200bb", "ab"],
  ["㍿", "株式会社"],
  ["שָׁלוֹם", "שלום"],
])("%j and %j normalize to the same text", (item, other) => {
  expect(fold(item)).toBe(fold(other));
});

test.each(["かが", "はぱ", "やゃ", "ab", "한하"])("the letters of %j are two", (pair) => {
  const [item = "", other = ""] = pair;
  expect(fold(item)).not.toBe(fold(other));
});

test.each([
  ["Mei Lin", "me", 0],
  ["Mei Lin", "LIN", 1],
  ["Mei Lin", "in", 2],
  ["Mei Lin", "x", undefined],
  ["森 藍子", "藍", 1],
  ["白川の家", "家", 2],
  ["김민수", "ㄱ", 0],
  ["김민수", "김미", 0],
  ["김민수", "민ㅅ", 2],
  ["がく", "か", undefined],
])("%j matches %j with rank %s", (text, requested, how) => {
  expect(matchRank(text, requested)).toBe(how);
});

test.each([
  ["花見 予算.xlsx", "予算", ["予算"]],
  ["ﾊﾅﾐ と はなみ.pdf", "ハナミ", ["ﾊﾅﾐ", "はなみ"]],
  ["か\u3099くせい.txt", "がく", ["か\u3099く"]],
  ["Straße.jpg", "STRASSE", ["Straße"]],
  ["a  b.txt", "a b", []],
  ["a b.txt", "a b", ["a b"]],
  ["plan.txt", "", []],
])("in %j, %j matches %j", (text, requested, places) => {
  expect(matchRanges(text, requested).map(([from, to]) => text.slice(from, to))).toEqual(places);
});
