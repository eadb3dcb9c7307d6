import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, describe, expect, test, vi } from "vitest";
import { appearance, received } from "../../../../test/appearance";
import { TestEditor } from "../../../../test/editor";
import { withoutMarkers } from "../../../markdown/markers";
import { type Format, hasFormat } from "./editing/formats";
import { setLink } from "./editing/links";
import { write } from "./source/write";

// The rules of docs/adr/0017-the-markdown-is-the-document.md. EDITOR_RUNS=2000 searches longer.
const RUNS = Number(process.env["EDITOR_RUNS"] ?? 25);

const AS_TYPED = readFileSync(
  join(import.meta.dirname, "../../../../../../../docs/wire/as-typed.txt"),
  "utf8",
)
  .split("\n")
  .filter((line) => line !== "" && !line.startsWith("== "));

const SAMPLES = [
  "rm -rf _build_ && mv _old_ x",
  `{"name": "_default_"} LIKE '_a_' \\*b\\*`,
  "spec:\n  containers:\n    - name: web\n      image: nginx\n    - name: db",
  "a.rb:1:in `foo'\n\tfrom b.rb:2:in `bar'\n\tfrom c.rb:3:in `baz'",
  "* * * * * backup `date +%F`\n* * * * * sync",
  '12:00\t"GET /"\t200\n12:01\t"GET /a"\t404',
  "1. Run\n   ```sh\n   make *all*\n   ```\n2. Wait\n\n\n- a\n- b",
  "function greet(name) {\n  return `Hello $name`;\n}",
  "締切は**1/15**まで、~~月曜~~ 火曜です。",
];
const WORDS = [
  ..."CI/CD,Due 1/15,R&D,x=1,<5 min,締切1/15まで,月曜,です,「,」,。,강조,العربية,👩‍🌾,word,12".split(
    ",",
  ),
  ..."/=<&%!:,.()-+ ",
];
const PIECES = [
  ...WORDS,
  ..."*_~`>|\\[]\n\n  ",
  ..."**¦~~¦**b**¦*i*¦_e f_¦~~s~~¦`c`¦``d`e``¦\n> ¦\n- ¦\n- a\n- b¦\n1. a\n2. b¦\n  - n¦\n- [x] t".split(
    "¦",
  ),
  ..."\n```\ncode\n```\n¦\n|a|b|\n|-|-:|\n|c|d|\n¦[l](https://a.bc/d)¦https://a.bc/d_e ¦@ann ¦@haruさん".split(
    "¦",
  ),
];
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

beforeEach(() => void vi.stubGlobal("IS_REACT_ACT_ENVIRONMENT", false));

function seeded(seed: number) {
  let state = Math.imul(seed, 2_654_435_761);
  const below = (bound: number) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * bound);
  };
  const pick = <T>(from: readonly T[]) => from[below(from.length)] as T;
  const some = (from: readonly string[], max: number) =>
    Array.from({ length: 1 + below(max) }, () => pick(from)).join("");
  const text = () => (below(3) === 0 ? pick(SAMPLES) : some(PIECES, 8));
  /** A caret cannot stand inside a surrogate pair. */
  const position = ({ doc }: TestEditor) => {
    const pos = 1 + below(doc.content.size - 1);
    return /^[\udc00-\udfff]/.test(doc.resolve(pos).nodeAfter?.text ?? "") ? pos - 1 : pos;
  };
  return { below, pick, some, text, position };
}

/** Runs a property with one seed after another. */
function property(name: string, check: (random: ReturnType<typeof seeded>) => void): void {
  test(name, { timeout: 5_000 + 200 * RUNS }, () => {
    for (let seed = 1; seed <= RUNS; seed++) {
      try {
        check(seeded(seed));
      } catch (error) {
        throw Object.assign(error as Error, { message: `Seed ${seed}: ${error}` });
      }
    }
  });
}

const html = (text: string) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
const squeezed = (text: string) => text.replace(/\s/g, "");
const textWith = (look: string, markdown: string) =>
  appearance(received(markdown))
    .flatMap(({ text, looks }) => (looks.split(" ").includes(look) ? text : []))
    .join("");

/** Returns the offset in the Markdown of the editor's selection. */
function offsets({ doc, editor }: TestEditor): readonly [number, number] {
  const { from, to } = editor.view.state.selection;
  const { positions } = write(doc);
  return [positions.indexOf(from), positions.indexOf(to)];
}

describe("1. text is stored unchanged", () => {
  test("every literal line is also shown unchanged", () => {
    const typed = new TestEditor();
    for (const line of AS_TYPED) {
      typed.editor.setText("");
      typed.paste(line);
      expect([typed.text, typed.editor.element.textContent]).toEqual([line, line]);
    }
  });

  property("whatever is typed, pasted or deleted elsewhere", (random) => {
    const typed = new TestEditor();
    for (let step = 0; step < 4; step++) {
      const caret = random.position(typed);
      typed.select(caret, random.below(3) === 0 ? random.position(typed) : caret);
      const [from, to] = offsets(typed);
      const text = random.text();
      const expected = typed.text.slice(0, from) + text + typed.text.slice(to);
      random.below(2) === 0 || /^\w+:\S+\s*$/.test(text) ? typed.type(text) : typed.paste(text);
      expect(typed.text).toBe(expected);
    }
  });

  property("an edit of a sent message changes only the edited range", (random) => {
    const sent = `${random.text()} old ${random.text()}\n${random.text()}`;
    const typed = new TestEditor(sent).select(" old ").type(" new ");
    expect(typed.text).toBe(sent.replace(" old ", " new "));
  });
});

describe("2. formatting stays on its words", () => {
  property("while it is typed and edited", (random) => {
    const format = random.pick(INLINE);
    const [before, words, after, added] = [0, 1, 2, 3].map(() => random.some(WORDS, 3)) as string[];
    const typed = new TestEditor().type(`a${before}`).format(format).type(`Q${words}Z`);
    typed
      .type(added ?? "")
      .format(format)
      .type(`${after}`);
    expect(textWith(LOOKS[format], typed.text), typed.text).toBe(squeezed(`Q${words}Z${added}`));
    const edited = new TestEditor(typed.text).select("Q").type(`${added}/`);
    expect(textWith(LOOKS[format], edited.text), edited.text).toBe(
      squeezed(`${added}/${words}Z${added}`),
    );
  });

  property("whatever syntax they contain", (random) => {
    const format = random.pick(INLINE);
    const words = `Q${random.some([...PIECES, ...SAMPLES], 3).replaceAll("\n", " ")}Z`;
    const typed = new TestEditor().paste(`前${words}後`);
    typed.select(2, typed.doc.content.size - 2);
    // The first press removes the typed pairs of the same format.
    for (let presses = 0; presses < 9 && hasFormat(typed.editor.view.state, format); presses++) {
      typed.format(format);
    }
    const runs = appearance(received(typed.format(format).text));
    const plain = runs.filter(({ looks }) => !looks.split(" ").includes(LOOKS[format]));
    expect(plain.map(({ text }) => text).join(""), typed.text).toBe("前後");
  });
});

property("3. the recipient sees what the composer showed", (random) => {
  const typed = new TestEditor(random.below(2) === 0 ? random.text() : "");
  const actions = [
    () => typed.type(random.some([...PIECES, ..."⏎⏎⏎⌫⌫⇥"], 4)),
    () => typed.type(random.pick([..."⏎⌫⇥"])),
    () => typed.paste(random.text()),
    () => typed.paste("x", `<ul><li><s>${html(random.text())}</s>${html(random.text())}</ul>`),
    () => typed.select(random.position(typed)),
    () => typed.format(random.pick(FORMATS)),
    () => typed.select(random.position(typed), random.position(typed)).format(random.pick(FORMATS)),
    () => typed.editor.run((state) => setLink(state, "https://a.bc/(d")),
  ];
  for (let step = 0; step < 8; step++) {
    random.pick(actions)();
    typed.doc.check();
    expect(appearance(typed.editor.element), JSON.stringify(typed.text)).toEqual(
      appearance(received(typed.text)),
    );
  }
  expect(write(new TestEditor(typed.text).doc).text).toBe(typed.text);
});

describe("4. copying gives back what was written", () => {
  property("also if the editor had to escape it", (random) => {
    const text = `a${random.text()}z`.replace(/\s+/g, " ");
    const typed = new TestEditor().paste(text, `<b>b</b> ${html(text)}`);
    const { text: copied, html: copiedHtml } = typed.select(1, typed.doc.content.size - 1).copy();
    expect([copied, withoutMarkers(typed.text)]).toEqual([`**b** ${text}`, `**b** ${text}`]);
    expect(new TestEditor().paste(copied, copiedHtml).text).toBe(typed.text);
  });

  property("and code arrives as code", (random) => {
    const code = `a${random.text()}z`;
    const typed = new TestEditor().paste(
      code,
      `<div style="font-family:Menlo">${html(code)}</div>`,
    );
    expect(received(typed.text).querySelector("code")?.textContent).toBe(code);
  });
});

describe("5. a paste keeps its meaning", () => {
  property("its characters and what is struck out", (random) => {
    const part = () => random.some([...PIECES, ...SAMPLES], 2).replace(/@|https:/g, "");
    const [before, struck, after] = [`a${part()}`, `${part()}b`, part()];
    const { text } = new TestEditor().paste(
      "x",
      `${html(before)}<s>${html(struck)}</s>${html(after)}`,
    );
    expect(squeezed(received(text).textContent), text).toBe(squeezed(before + struck + after));
    expect(textWith("s", text), text).toBe(squeezed(struck));
  });

  property("the column of each value", (random) => {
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
    const { text } = new TestEditor().paste("x", `<table>${rows.join("")}</table>`);
    const shown = [...received(text).querySelectorAll("tr")];
    expect(
      shown.map(({ cells }) => [...cells].map((cell) => cell.textContent)),
      text,
    ).toEqual(expected);
  });
});
