import { render, screen } from "@testing-library/react";
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { NAMES } from "../../test/DrivenEditor";
import { addLayoutStubs } from "../../test/editor";
import { MarkdownEditor } from "../features/input/rich/MarkdownEditor";
import { Markdown } from "./Markdown";
import { loadParser } from "./parse";
import { parseMarkdown } from "./parser";

beforeAll(loadParser);

const shapeOf = (text: string, isNote = true) =>
  parseMarkdown(text, isNote).blocks.map((block) =>
    block.kind === "list"
      ? block.items.length
      : block.kind === "heading"
        ? `h${block.level}`
        : block.kind,
  );
const repeated = (count: number, part: (n: number) => string) =>
  Array.from({ length: count }, (_, n) => part(n)).join("");

test.each<[string, readonly (string | number)[]]>([
  ["# One\ntext\n## Two\n\n### Three", ["h1", "paragraph", "h2", "h3"]],
  ["- a\n- b\n# One\n- c\n- d", [2, "h1", 2]],
  ["| a |\n|---|\n| b |\n# One", ["table", "h1"]],
  ["#general\n#### Four\n#\n # indented\na # b", ["paragraph"]],
  ["```\n# comment\n```\n> # quoted", ["code", "quote"]],
])("the headings of the note %j", (text, expected) => {
  expect(shapeOf(text)).toEqual(expected);
  expect(shapeOf(text, false).join()).not.toMatch(/h\d/);
});

test("the editor shows the headings that recipients see, and only in a note", () => {
  const source = "# Plan **B**\ntext\n### 議題 `x`";
  render(
    <div data-prose>
      <Markdown source={source} isNote />
    </div>,
  );
  const received = screen.getAllByRole("heading").map(({ textContent }) => textContent);
  expect(received).toEqual(["Plan B", "議題 x"]);

  addLayoutStubs();
  const drawn = [true, false].map((isNote) => {
    const ignore = () => undefined;
    const owner = {
      isNote,
      names: () => NAMES,
      onChange: ignore,
      onUpdate: ignore,
      onPaste: ignore,
    };
    const editor = new MarkdownEditor(document.createElement("div"), source, owner);
    onTestFinished(() => editor.destroy());
    return [...editor.element.querySelectorAll<HTMLElement>("[data-heading]")].map(
      (line) => `${line.dataset["heading"]} ${line.textContent}`,
    );
  });
  expect(drawn).toEqual([["1 # Plan B", "3 ### 議題 x"], []]);
});

test("a note of 32 KiB keeps its lists, and a message does not", () => {
  const text = repeated(1800, (n) => `- [ ] item ${n}\n`);
  expect(shapeOf(text)).toEqual([1800]);
  expect(shapeOf(text, false)).toEqual(["paragraph"]);
});

test("a part of a note that is too costly is shown as typed, and the rest is formatted", () => {
  const nested = `- deep\n${repeated(300, (n) => `  - ${n}\n`)}`;
  const text = `${repeated(40, (n) => `- item ${n}\n`)}\n${nested}\n# End\n- a\n- b`;
  expect(shapeOf(text)).toEqual([40, "paragraph", "h1", 2]);
  expect(JSON.stringify(parseMarkdown(text, true).blocks)).toContain("  - 299");
});

test("a note with too many items skips the parser", () => {
  expect(shapeOf(`# Title\n${"- a\n".repeat(8000)}`)).toEqual(["h1", "paragraph"]);
});
