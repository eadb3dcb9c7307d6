import { expect, test } from "vitest";
import { parseMarkdown } from "./parser";

const lines = (count: number, line: (number: number) => string) =>
  Array.from({ length: count }, (_, index) => `${line(index + 1)} ${"word ".repeat(20)}end`);

const shapeOf = (text: readonly string[]) =>
  parseMarkdown(text.join("\n")).blocks.map((block) =>
    block.kind === "list" ? block.items.length : block.kind,
  );

test("a list that is parsed in several sections is one list", () => {
  const [dashes, stars] = [lines(20, () => "-"), lines(10, () => "*")];
  expect(shapeOf([...dashes, ...stars, "", ...lines(30, (n) => `${n}.`)])).toEqual([20, 10, 30]);
});

test("numbers that continue a long paragraph start no list", () => {
  expect(shapeOf(["Dates:", ...lines(20, (n) => `${n + 1}.`)])).toEqual(["paragraph"]);
});
