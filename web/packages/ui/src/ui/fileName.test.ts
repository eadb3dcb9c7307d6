import { expect, test } from "vitest";
import { plainName, splitFileName } from "./FileName";

test("a long name keeps its suffix without splitting characters", () => {
  expect(splitFileName("議事録_新サイト制作（第3回・最終版）.txt")).toEqual([
    "議事録_新サイト制作（第3回・最",
    "終版）.txt",
  ]);
  expect(splitFileName("Quarterly report for the board v12.pdf")).toEqual([
    "Quarterly report for the bo",
    "ard v12.pdf",
  ]);
  expect(splitFileName("a.txt")).toEqual(["a.txt", ""]);
  expect(splitFileName("the family 👨‍👩‍👧‍👦👨‍👩‍👧‍👦.png")[1]).toBe("ly 👨‍👩‍👧‍👦👨‍👩‍👧‍👦.png");
});

test("bidi controls cannot disguise an extension", () => {
  expect(plainName("photo\u202egnp.exe")).toBe("photognp.exe");
  expect(plainName("\u200fpdf.\u200fexe")).toBe("pdf.exe");
});

test("a right-to-left name is split only before its extension", () => {
  expect(splitFileName("דוח רבעוני להנהלה.pdf")).toEqual(["דוח רבעוני להנהלה", ".pdf"]);
  expect(splitFileName("דוח רבעוני להנהלה")).toEqual(["דוח רבעוני להנהלה", ""]);
});
