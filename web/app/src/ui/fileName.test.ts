import { expect, test } from "vitest";
import { ends, plainName } from "./FileName";

test("a long name keeps its end, whole letters of it", () => {
  expect(ends("議事録_新サイト制作（第3回・最終版）.txt")).toEqual([
    "議事録_新サイト制作（第3回・最",
    "終版）.txt",
  ]);
  expect(ends("Quarterly report for the board v12.pdf")).toEqual([
    "Quarterly report for the bo",
    "ard v12.pdf",
  ]);
  expect(ends("a.txt")).toEqual(["a.txt", ""]);
  expect(ends("the family 👨‍👩‍👧‍👦👨‍👩‍👧‍👦.png")[1]).toBe("ly 👨‍👩‍👧‍👦👨‍👩‍👧‍👦.png");
});

test("bidi controls cannot disguise an extension", () => {
  expect(plainName("photo\u202egnp.exe")).toBe("photognp.exe");
  expect(plainName("\u200fpdf.\u200fexe")).toBe("pdf.exe");
});

test("a right-to-left name is split only before its extension", () => {
  expect(ends("דוח רבעוני להנהלה.pdf")).toEqual(["דוח רבעוני להנהלה", ".pdf"]);
  expect(ends("דוח רבעוני להנהלה")).toEqual(["דוח רבעוני להנהלה", ""]);
});
