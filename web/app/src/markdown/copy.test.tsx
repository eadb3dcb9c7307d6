import { Markdown, MentionContext, parseWithSource } from "@kodama/chat/markdown";
import { fireEvent, render } from "@testing-library/react";
import { afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { installCopyHandler, sourceSlice } from "./copy";

beforeAll(installCopyHandler);
beforeEach(() => document.body.toggleAttribute("data-prose", true));
afterEach(() => document.body.toggleAttribute("data-prose", false));

const TYPED = [
  "C:\\Users\\ann and **bold**",
  "1) a\n2) b\n\n> quoted\n> more",
  "| a | b |\n|---|---|\n| 1 | 2 |",
  "see:\n```js\nlet a = 1;\n\n```\nafter",
  "a\tb\n  c\n\n\nd",
  "- **x**\n- [y](https://example.com)",
  `first\n${"line\n".repeat(60)}last`,
];

function copied(from: Node, to: Node): string | undefined {
  const range = document.createRange();
  range.setStartBefore(from);
  range.setEndAfter(to);
  getSelection()?.removeAllRanges();
  getSelection()?.addRange(range);
  const data = new Map<string, string>();
  fireEvent.copy(document.body, {
    clipboardData: { setData: (type: string, text: string) => data.set(type, text) },
  });
  return data.get("text/plain");
}

function Name({ text }: { readonly text: string }) {
  return <b data-for={text}>@森 藍子</b>;
}

describe("copying", () => {
  it.each(TYPED)("copies %j as typed", (source) => {
    const { container } = render(<Markdown source={source} />);
    expect(copied(container, container)).toBe(source);
  });

  it("copies the source of several messages", () => {
    const { container } = render(TYPED.map((source) => <Markdown key={source} source={source} />));
    expect(copied(container, container)).toBe(TYPED.join("\n"));
  });

  it("copies the username of a mention shown as a display name", () => {
    const source = "**Hi** @aiko, 5*3";
    const { container } = render(
      <MentionContext value={Name}>
        <Markdown source={source} mentions={[{ userId: "u1", from: 7, to: 12 }]} />
      </MentionContext>,
    );
    expect(container).toHaveTextContent("Hi @森 藍子, 5*3");
    expect(copied(container, container)).toBe(source);
    const name = container.querySelector("b") as Element;
    expect(copied(name, name)).toBe("@aiko");
    expect(copied(name.firstChild as Node, name.firstChild as Node)).toBe("@aiko");
  });

  it("leaves interface text to the browser", () => {
    const { container } = render(<Markdown source={"a\n```js\nb\n```"} />);
    const language = container.querySelector("figcaption span") as Element;
    expect(copied(language, language)).toBeUndefined();
  });

  it.each([
    ["a **bold** word", "bold", "bold"],
    ["a **bold** word", "a bold", "a **bold**"],
    ["a **bold** word", "bold word", "**bold** word"],
    ["a **bold** word", "old word", "old word"],
    ["a **bold** word", "a bo", "a bo"],
    ["a ***b*** c", "a b", "a ***b***"],
    ["- one\n- two\n- three", "onetwo", "- one\n- two"],
    ["- one\n- two\n- three", "two", "two"],
    ["> one\n> two", "one\ntwo", "> one\n> two"],
    ["x `a` y", "x a", "x `a`"],
    ["1\\*2 \\*x\\*", "x*", "x\\*"],
  ])("in %j, selecting %j copies %j", (source, selected, expected) => {
    const reading = parseWithSource(source);
    const shown = reading.shown.map(({ from, to }) => source.slice(from, to)).join("");
    const from = shown.indexOf(selected);
    expect(from).toBeGreaterThanOrEqual(0);
    expect(sourceSlice(source, reading, from, from + selected.length)).toBe(expected);
  });
});
