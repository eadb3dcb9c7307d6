import { expect, test } from "vitest";
import examples from "../../../../../docs/wire/direction.json";
import { splitAtNeutral, textDirection } from "./textDirection";

test.each(examples)("$text is $direction", ({ text, direction }) => {
  const automatic = /^\P{L}*\p{sc=Latn}/u.test(text) ? "ltr" : "rtl";
  expect(textDirection(text)).toBe(direction === automatic ? "auto" : direction);
});

test("a display name in a preview does not set the direction", () => {
  expect(textDirection("@ken مرحبا", "@Ken Sato مرحبا")).toBe("rtl");
  expect(textDirection("@ali hello", "@علي hello")).toBe("ltr");
});

test("lines keep their own directions, unless a mention would reverse one", () => {
  expect(textDirection("مرحبا\nHello")).toBe("auto");
  expect(textDirection("مرحبا\n@ken شكرا")).toBe("rtl");
});

test("isolates an unresolved mention only beside right-to-left text", () => {
  expect(splitAtNeutral("@ken مرحبا")).toEqual(["", "@ken", " مرحبا"]);
  expect(splitAtNeutral("@ken hello")).toEqual(["@ken hello"]);
});
