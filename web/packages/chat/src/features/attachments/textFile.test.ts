import { expect, test } from "vitest";
import { decodeText, parseCsv } from "./textFile";

test.each([
  ["UTF-8 that is cut off", [0xe8, 0x8a, 0xb1, 0xe8, 0xa6], "en", "花"],
  ["UTF-16", [0xff, 0xfe, 0xb1, 0x82], "en", "花"],
  ["Shift JIS", [0x89, 0xd4], "ja", "花"],
  ["Windows-1252", [0x47, 0xf6, 0x72], "de", "Gör"],
])("decodes %s", (_, bytes, language, text) => {
  expect(decodeText(Uint8Array.from(bytes), language)).toBe(text);
});

test.each([
  ['a,b\r\n"1,\n""2""",\r\n', 'a|b/1,\n"2"|'],
  ["a;b\n1,5;2", "a|b/1,5|2"],
  ['a\tb\n"cut off', 'a|b/"cut off'],
])("parses the CSV %j", (text, cells) => {
  expect(
    parseCsv(text)
      .map((row) => row.join("|"))
      .join("/"),
  ).toBe(cells);
});
