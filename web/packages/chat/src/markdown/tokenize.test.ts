import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { plainTextTest } from "./parse";
import { parseMarkdown } from "./parser";
import { shortcodesIn } from "./shortcodes";
import { tokenize } from "./tokenize";
import type { Range } from "./tree";

interface Example {
  readonly text: string;
  readonly code?: readonly string[];
  readonly addresses?: readonly string[];
  readonly mentions?: readonly string[];
  readonly shortcodes?: readonly string[];
}

const FIXTURE = JSON.parse(
  readFileSync(join(import.meta.dirname, "../../../../../docs/wire/text.json"), "utf8"),
);
const EXAMPLES: readonly Example[] = FIXTURE.slice(0, -1);
const GENERATED: { pieces: string[]; count: number; checksum: number } = FIXTURE.at(-1);

/** Generates the same texts as the server's tokenizer test. */
function generatedTexts(): readonly string[] {
  let state = 1;
  const next = (bound: number) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) | 0;
    return (state >>> 8) % bound;
  };
  const { pieces, count } = GENERATED;
  return Array.from({ length: count }, () =>
    Array.from({ length: 1 + next(24) }, () => pieces[next(pieces.length)]).join(""),
  );
}

function spansOf(kind: string, text: string, isTyping = false): readonly string[] {
  return tokenize(text, isTyping)
    .filter((span) => span.kind === kind)
    .map(({ from, to }) => text.slice(from, to));
}

/** The text of the nodes of a kind that the renderer shows. */
function rendered(kind: string, text: string): readonly string[] {
  const found: string[] = [];
  JSON.stringify(parseMarkdown(text).blocks, (_, node) => {
    if (node?.kind === kind) {
      found.push(node.text ?? node.children[0].text);
    }
    return node;
  });
  return found;
}

function expectRendererToAgree(typed: string): void {
  const text = typed.replaceAll("\r\n", "\n");
  const code = parseMarkdown(text)
    .marks.filter(({ open, close }) => /^ *`/.test(text.slice(open.from, close.to)))
    .map(({ open, close }) => text.slice(open.from, close.to).trim());
  expect(code, JSON.stringify(text)).toEqual(spansOf("code", text));
}

describe("the shared examples", () => {
  it.each(EXAMPLES)("$text", (example) => {
    const { text, code = [], addresses = [], mentions = [], shortcodes = [] } = example;
    const isPlain = plainTextTest(text);
    const names = [...text.matchAll(/(?<![a-z0-9])@(?:ann|ken|all)/gi)];

    expect(spansOf("code", text)).toEqual(code);
    expect(spansOf("address", text)).toEqual(addresses);
    expect(names.filter(({ index }) => isPlain(index)).map(([name]) => name)).toEqual(mentions);
    expect(shortcodesIn(text).map(({ name }) => name)).toEqual(shortcodes);
    expectRendererToAgree(text);
    expect(rendered("link", text)).toEqual(
      addresses
        .filter((address) => /^(?:https|mailto|tel):/i.test(address))
        .map((address) => /^\[(.*)\]\(/.exec(text)?.[1] ?? address),
    );
  });
});

describe("generated texts", () => {
  it("have the same spans and shortcodes as on the server", () => {
    let checksum = 0;
    const add = (value: number) => {
      checksum = (Math.imul(checksum, 31) + value) | 0;
    };
    for (const text of generatedTexts()) {
      for (const { kind, from, to } of tokenize(text)) {
        [kind === "code" ? 0 : 1, from, to].forEach(add);
      }
      add(shortcodesIn(text).length);
    }
    expect(checksum).toBe(GENERATED.checksum);
  });

  it("have ordered spans that do not overlap, also while typing", () => {
    const isOrdered = (spans: readonly Range[]) =>
      spans.every(({ from, to }, i) => (spans[i - 1]?.to ?? 0) <= from && from < to);
    expect(
      generatedTexts().filter(
        (text) => !isOrdered(tokenize(text)) || !isOrdered(tokenize(text, true)),
      ),
    ).toEqual([]);
  });

  it("are rendered with exactly the tokenizer's code", () => {
    generatedTexts().slice(0, 600).forEach(expectRendererToAgree);
  });
});

it.each([
  ["a `b :c", ["`b :c"]],
  ["a `b\n\nc", ["`b"]],
  ["```js\na\n\n> b", ["```js\na\n\n> b"]],
  ["`a` b", ["`a`"]],
  ["it`s (´・ω・`) a", []],
])("treats unclosed backticks as code while typing %j", (text, code) => {
  expect(spansOf("code", text, true)).toEqual(code);
});

it.each([
  ["`` `a` ``", "`a`"],
  ["` a`", " a"],
  ["`a\\`", "a\\"],
  ["> `a\n> b`", "a\nb"],
  ["log: ```\na\n\nb\n```", "a\n\nb"],
  ["```\n> app build\n> tsc\n```", "> app build\n> tsc"],
  ["- a\n- b\n  ```\n  c\n  ```", "c"],
  ["| a | b |\n|-|-|\n| `c | d` | e |", "c | d"],
])("renders the code of %j", (text, code) => {
  expect(rendered("code", text)).toEqual([code]);
});

it("links the whole of a very long URL", () => {
  const url = `https://x.test/?state=${"a".repeat(3000)}`;
  expect(rendered("link", url)).toEqual([url]);
});
