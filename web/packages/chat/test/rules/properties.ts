// The rules of docs/adr/0017-the-markdown-is-the-document.md as seeded properties. They run in jsdom
// (`rules.test.ts`) and in browsers (`page.ts`), so they do not import a test runner.

import { type Format, hasFormat } from "../../src/features/input/rich/editing/formats";
import { setLink } from "../../src/features/input/rich/editing/links";
import { write } from "../../src/features/input/rich/source/write";
import { withoutMarkers } from "../../src/markdown/markers";
import { appearance, received } from "../appearance";
import type { DrivenEditor } from "../DrivenEditor";
import { BLOCKS, GRAPHEMES, PIECES, type Random, SAMPLES, WORDS } from "./random";

/**
 * Throws if a rule is broken. The caller types each yielded string into the editor that was opened last:
 * ⏎ is Enter, a line break is Shift+Enter, ⌫ is Backspace and ⇥ is Tab.
 */
export type Property = (
  random: Random,
  open: (text?: string) => DrivenEditor,
) => Iterable<string> | undefined;

const LOOKS = { bold: "strong", italic: "em", strike: "s", code: "code" } as const;
const INLINE = Object.keys(LOOKS) as (keyof typeof LOOKS)[];
const FORMATS: readonly Format[] = [
  ...INLINE,
  ...INLINE,
  "codeBlock",
  "quote",
  "bullets",
  "numbers",
  "checklist",
];

const html = (text: string) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
const squeezed = (text: string) => text.replace(/\s/g, "");
const textWith = (look: string, markdown: string) =>
  appearance(received(markdown))
    .flatMap(({ text, looks }) => (looks.split(" ").includes(look) ? text : []))
    .join("");

/** Returns the offset in the Markdown of the editor's selection. */
function offsets({ doc, editor }: DrivenEditor): readonly [number, number] {
  const { from, to } = editor.view.state.selection;
  const { positions } = write(doc);
  return [positions.indexOf(from), positions.indexOf(to)];
}

function assertEqual(actual: unknown, expected: unknown, markdown?: string): void {
  const [found, wanted, source] = [actual, expected, markdown].map((value) =>
    JSON.stringify(value),
  );
  if (found !== wanted) {
    throw new Error(
      `\nExpected: ${wanted}\nReceived: ${found}${source ? `\nMarkdown: ${source}` : ""}`,
    );
  }
}

export const PROPERTIES: Readonly<Record<string, Property>> = {
  *"1. text is stored unchanged, whatever is typed, pasted or deleted elsewhere"(random, open) {
    const typed = open();
    for (let step = 0; step < 4; step++) {
      const caret = random.position(typed);
      typed.select(caret, random.below(3) === 0 ? random.position(typed) : caret);
      const [from, to] = offsets(typed);
      const [before, text] = [typed.text, random.text()];
      if (random.below(2) === 0 || /^\w+:\S+\s*$/.test(text)) {
        yield text;
      } else {
        typed.paste(text);
      }
      assertEqual(typed.text, before.slice(0, from) + text + before.slice(to), before);
    }
  },

  *"1. typing replaces only the selected lines, whatever blocks they form"(random, open) {
    const blocks = random.some(BLOCKS, 3);
    const typed = open().paste(`a\n> bc${blocks}${random.text()}\nde${random.pick(["", "\nf"])}`);
    const text = random.pick(["x", "月", "👩‍🌾"]);
    const before = typed.text;
    const { positions } = write(typed.doc);
    const [from, to] = [before.indexOf("c"), before.lastIndexOf("e")];
    typed.select(positions[from] as number, positions[to]);
    yield text;
    assertEqual(typed.text, before.slice(0, from) + text + before.slice(to), before);
  },

  *"1. Backspace deletes only the selection, or what is before the caret"(random, open) {
    const typed = open().paste(random.text() + random.text());
    for (let step = 0; step < 4; step++) {
      const caret = random.position(typed);
      typed.select(caret, random.below(2) === 0 ? random.position(typed) : caret);
      const [before, [from, to]] = [typed.text, offsets(typed)];
      const { empty, $from } = typed.editor.view.state.selection;
      const { isText = true, textContent = "" } = $from.nodeBefore ?? {};
      // A browser may delete a whole emoji sequence.
      const last = [...GRAPHEMES.segment(textContent)].at(-1)?.segment ?? "\n";
      const longest = (isText ? last : textContent).length;
      yield "⌫";
      const deleted = Math.min(Math.max(1, before.length - typed.text.length), longest, from);
      assertEqual(
        typed.text,
        before.slice(0, empty ? from - deleted : from) + before.slice(to),
        before,
      );
    }
  },

  *"1. an edit of a sent message changes only the edited range"(random, open) {
    const sent = `${random.text()} old ${random.text()}\n${random.text()}`;
    const typed = open(sent).select(" old ");
    yield " new ";
    assertEqual(typed.text, sent.replace(" old ", " new "));
  },

  *"2. formatting stays on its words while it is typed and edited"(random, open) {
    const format = random.pick(INLINE);
    const [before, words, after, added] = [0, 1, 2, 3].map(() => random.some(WORDS, 3));
    const typed = open();
    yield `a${before}`;
    typed.format(format);
    yield `Q${words}Z${added}`;
    typed.format(format);
    yield `${after}`;
    assertEqual(textWith(LOOKS[format], typed.text), squeezed(`Q${words}Z${added}`), typed.text);
    const edited = open(typed.text).select("Q");
    yield `${added}/`;
    assertEqual(
      textWith(LOOKS[format], edited.text),
      squeezed(`${added}/${words}Z${added}`),
      edited.text,
    );
  },

  "2. formatting stays on its words, whatever syntax they contain"(random, open) {
    const format = random.pick(INLINE);
    const words = `Q${random.some([...PIECES, ...SAMPLES], 3).replaceAll("\n", " ")}Z`;
    const typed = open().paste(`前${words}後`);
    typed.select(2, typed.doc.content.size - 2);
    // The first press removes the typed pairs of the same format.
    for (let presses = 0; presses < 9 && hasFormat(typed.editor.view.state, format); presses++) {
      typed.format(format);
    }
    const runs = appearance(received(typed.format(format).text));
    const plain = runs.filter(({ looks }) => !looks.split(" ").includes(LOOKS[format]));
    assertEqual(plain.map(({ text }) => text).join(""), "前後", typed.text);
  },

  *"3. the recipient sees what the composer showed"(random, open) {
    const typed = open(random.below(2) === 0 ? random.text() : "");
    // An action that returns a string types it.
    const actions = [
      () => random.some([...PIECES, ..."⏎⏎⏎⌫⌫⇥"], 4),
      () => random.pick([..."⏎⌫⇥"]),
      () => typed.paste(random.text()),
      () => typed.paste("x", `<ul><li><s>${html(random.text())}</s>${html(random.text())}</ul>`),
      () => typed.select(random.position(typed)),
      () => typed.format(random.pick(FORMATS)),
      () =>
        typed.select(random.position(typed), random.position(typed)).format(random.pick(FORMATS)),
      () => typed.editor.run((state) => setLink(state, "https://a.bc/(d")),
    ];
    for (let step = 0; step < 8; step++) {
      const keys = random.pick(actions)();
      if (typeof keys === "string") {
        yield keys;
      }
      typed.doc.check();
      assertEqual(appearance(typed.editor.element), appearance(received(typed.text)), typed.text);
    }
    assertEqual(write(open(typed.text).doc).text, typed.text);
  },

  "4. copying gives back what was written, also if the editor had to escape it"(random, open) {
    const text = `a${random.text()}z`.replace(/\s+/g, " ");
    const typed = open().paste(text, `<b>b</b> ${html(text)}`);
    const { text: copied, html: copiedHtml } = typed.select(1, typed.doc.content.size - 1).copy();
    assertEqual([copied, withoutMarkers(typed.text)], [`**b** ${text}`, `**b** ${text}`]);
    assertEqual(open().paste(copied, copiedHtml).text, typed.text);
  },

  "4. code arrives as code"(random, open) {
    const code = `a${random.text()}z`;
    const { text } = open().paste(code, `<div style="font-family:Menlo">${html(code)}</div>`);
    assertEqual(received(text).querySelector("code")?.textContent, code, text);
  },

  "5. a paste keeps its characters and what is struck out"(random, open) {
    const part = () => random.some([...PIECES, ...SAMPLES], 2).replace(/@|https:/g, "");
    const [before, struck, after] = [`a${part()}`, `${part()}b`, part()];
    const { text } = open().paste("x", `${html(before)}<s>${html(struck)}</s>${html(after)}`);
    assertEqual(squeezed(received(text).textContent), squeezed(before + struck + after), text);
    assertEqual(textWith("s", text), squeezed(struck), text);
  },

  "5. a paste keeps the column of each value"(random, open) {
    const [height, width] = [3 + random.below(random.pick([4, 4, 4, 25])), 2 + random.below(3)];
    const expected = Array.from({ length: height }, (): string[] => []);
    const rows = expected.map((cells, row) => {
      let markup = "<tr>";
      for (let column = 0; column < width; column++) {
        if (cells[column] === undefined) {
          // The last row has no merged cell, so that the table has all its columns.
          const rowSpan = random.below(4) === 0 ? Math.max(1, random.below(height - row)) : 1;
          const isWide = row < height - 1 && column + 1 < width && cells[column + 1] === undefined;
          const colSpan = isWide && random.below(4) === 0 ? 2 : 1;
          for (const covered of expected.slice(row, row + rowSpan)) {
            covered[column] = "";
            covered[column + colSpan - 1] = "";
          }
          cells[column] = random.pick(["", "3.1", "a|b", "a\\|b", "*c*", "`d`", "三月", "C:\\"]);
          markup += `<td rowspan=${rowSpan} colspan=${colSpan}>${cells[column]}`;
        }
      }
      return markup;
    });
    const { text } = open().paste("x", `<table>${rows.join("")}</table>`);
    const shown = [...received(text).querySelectorAll("tr")];
    assertEqual(
      shown.map(({ cells }) => [...cells].map((cell) => cell.textContent)),
      expected,
      text,
    );
  },
};
