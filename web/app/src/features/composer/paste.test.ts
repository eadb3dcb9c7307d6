import { describe, expect, it } from "vitest";
import { joinContent, pastedBlockOf, trimContent } from "./paste";

const HTML = "<html><table><tr><td>";

describe("pasted content", () => {
  it("becomes a table if it is spreadsheet cells", () => {
    const block = pastedBlockOf(
      '部材\t数量\t\r\n杉 | 柱\t48\tx\r\n"二行\nです"\t1,200\t\r\n',
      HTML,
    );
    expect(block?.rows).toEqual([
      ["部材", "数量", ""],
      ["杉 | 柱", "48", "x"],
      ["二行\nです", "1,200", ""],
    ]);
    expect(joinContent({ text: "見積です", blocks: block ? [block] : [] })).toBe(
      "見積です\n| 部材 | 数量 |  |\n| --- | --: | --- |\n| 杉 \\| 柱 | 48 | x |\n| 二行 です | 1,200 |  |",
    );
  });

  it.each([
    ["a\tb", HTML],
    ["one\ntwo", HTML],
    ["if x:\n\treturn 1\n\n\t\tpass", ""],
    ["hello", "<p>hello</p>"],
    ["", ""],
  ])("stays in the input: %j", (text, html) => {
    expect(pastedBlockOf(text, html)).toBeNull();
  });

  it("is attached separately if it is long", () => {
    const log = "line\n".repeat(100);
    expect(pastedBlockOf(log, "")).toEqual({ text: log, rows: null });
    expect(joinContent({ text: "", blocks: [{ text: log, rows: null }] })).toBe(log);
  });
});

describe("the sent text", () => {
  it.each([
    ["  hello  ", "hello"],
    ["\n \n  if x:\n    y\n\n", "  if x:\n    y"],
    ["\t2\n1\t", "\t2\n1"],
    ["\ta", "\ta"],
    ["　字下げ", "字下げ"],
  ])("is trimmed: %j", (written, expected) => {
    expect(trimContent(written)).toBe(expected);
  });
});
