import { readFileSync } from "node:fs";
import { join } from "node:path";
import { render } from "@testing-library/react";
import { createElement } from "react";
import { describe, expect, it } from "vitest";
import { Markdown } from "./Markdown";
import { parse, plainText } from "./parse";
import { parseMarkdown } from "./parser";

/** Splits a source into its visible text and its hidden syntax. */
function taken(source: string): { readonly shown: string; readonly marks: string } {
  let shown = "";
  let marks = "";
  let at = 0;
  for (const { from, to } of parseMarkdown(source).shown) {
    marks += source.slice(at, from);
    shown += source.slice(from, to);
    at = to;
  }
  return { shown, marks: marks + source.slice(at) };
}

/** One sample per line, grouped under category headings. */
const AS_TYPED = readFileSync(
  join(import.meta.dirname, "../../../../../docs/wire/as-typed.txt"),
  "utf8",
)
  .split("\n")
  .filter((line) => line !== "" && !line.startsWith("== "));

describe("literal text is preserved", () => {
  it.each([
    ...AS_TYPED,
    "+ a\n+ b",
    ">>> import os\n>>> os.getcwd()",
    "Answers:\n2. yes\n5. no",
    "1. yes\n\n3. no",
    "・a\n・b",
    ">a\n>b",
    "a\n===\nb\n---",
    "a | b\n---",
    "```\nnot closed",
    "Name\tMenge\n\tApfel\t\t3",
    "    indented\n  text  with   blanks  ",
    "a\n\n\n\nb",
  ])("%j", (source) => {
    expect(taken(source)).toEqual({ shown: source, marks: "" });
  });

  it.each([
    ["1) a\n2) b", "1) a 2) b"],
    ["2. yes\n5. no", "2. yes 5. no"],
    ["007. a\n008. b", "007. a 008. b"],
  ])("keeps the typed list numbers in %j", (source, expected) => {
    expect(plainText(source)).toBe(expected);
  });

  it("in the room and in previews", () => {
    const texts = AS_TYPED.map((source, key) => createElement(Markdown, { source, key }));
    const { container } = render(createElement("div", { "data-prose": "" }, texts));

    expect([...container.querySelectorAll("[data-typed]")].map((text) => text.textContent)).toEqual(
      AS_TYPED,
    );
    expect(AS_TYPED.map((source) => plainText(source))).toEqual(
      AS_TYPED.map((source) => source.replace(/\s+/g, " ").trim()),
    );
  });

  it("removes a backslash only if it escapes effective syntax", () => {
    expect(taken("\\*plain\\* 2\\*3 \\[a](https://example.com)")).toEqual({
      shown: "*plain* 2\\*3 [a](https://example.com)",
      marks: "\\\\\\",
    });
    expect(taken("\\- a\n\\- b")).toEqual({ shown: "- a\n- b", marks: "\\\\" });
  });

  it("loses no text of random inputs", () => {
    const random = seeded(20_260_401);
    const pick = <T>(from: readonly T[]) => from[Math.floor(random() * from.length)] as T;
    for (let i = 0; i < 600; i++) {
      const source = Array.from({ length: 1 + Math.floor(random() * 24) }, () => pick(PIECES)).join(
        "",
      );
      const { shown, marks } = taken(source);
      const ofTree = textOf(parse(source));

      // The order is kept, nothing is duplicated, and only syntax and adjacent whitespace are
      // hidden.
      expect(ofTree, JSON.stringify(source)).toBe(shown);
      expect(marks, JSON.stringify(source)).toMatch(MARKS);
    }
  });
});

const PIECES = [
  ..."*_~`>#+-=|\\[]()<>&!:./'\"0123 \n\t",
  ..."**|__|~~|```|> |- |* |+ |1. |2) |007. |\n\n|\n> |\n- |\n- a\n- |\n1. a\n2. |\n```\n|```js\n|](https://a.bc)".split(
    "|",
  ),
  ..."|a|b\n|-|-|\n|c|d|\n¦](x)¦\\*¦\\_¦\\|¦https://a.bc/d_e¦https://例え.jp/日本語".split("¦"),
  ..."a,word,日本,です,강조,는,ไทย,العربية,é,e\u0301,か\u3099,👍,👩‍👩‍👧,❤️,「,」,。,（,）,＊,＞,\uFEFF,\u0000,\u200b".split(
    ",",
  ),
];

/**
 * Syntax characters and their hidden arguments: the URL after a label, and the language after a
 * fence.
 */
const MARKS = /^(?:\s|[*_~`>\\|:()[\]-]|\d+[.)]|https:\/\/a\.bc|```[\w+#.-]+)*$/u;

function seeded(seed: number): () => number {
  let state = seed;
  return () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return state / 2 ** 32;
  };
}

/** Concatenates the texts of a tree in order. */
function textOf(tree: unknown): string {
  if (Array.isArray(tree)) {
    return tree.map(textOf).join("");
  }
  const { kind, text, children, items, rows } = tree as Record<string, unknown>;
  return kind === "break"
    ? "\n"
    : ((text as string | undefined) ?? textOf(children ?? items ?? rows));
}
