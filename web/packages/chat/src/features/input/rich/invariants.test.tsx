import { readFileSync } from "node:fs";
import { join } from "node:path";
import { EditorState } from "prosemirror-state";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { beforeEach, expect, test, vi } from "vitest";
import { NAMES, TestEditor } from "../../../../test/editor";
import { Markdown, MentionContext } from "../../../markdown/Markdown";
import { findMentions } from "../../../markdown/usernames";
import { trimContent } from "../content";
import { labelOf } from "../names";
import { type Format, toggleFormat } from "./editing/formats";
import { setLink } from "./editing/links";
import { openMarkdown, wasConverted } from "./markdown/conversion";
import { reconcile } from "./markdown/reconcile";
import { toDocument } from "./markdown/toDocument";
import { toMarkdown } from "./markdown/toMarkdown";

const AS_TYPED = readFileSync(
  join(import.meta.dirname, "../../../../../../../docs/wire/as-typed.txt"),
  "utf8",
)
  .split("\n")
  .filter((line) => line !== "" && !line.startsWith("== "));

const PIECES = [
  ..."*_~`>-|\\[]()!:,.\n \n  ",
  ..."**|~~|**b**|*i*|_e f_|~~s~~|`c`|``d`e``|> |\n> |\n- |\n- a\n- b|\n1. a\n2. b|\n  - n|\n- [x] t|\n```\ncode\n```\n".split(
    "|",
  ),
  ..."\n|a|b|\n|-|-:|\n|c|d|\n¦[l](https://a.bc/d)¦https://a.bc/d_e ¦\\*e\\*¦@ann ¦@haruさん¦@all ".split(
    "¦",
  ),
  ..."a,word,two words,12,日本,です,「,」,。,강조,العربية,👍,👩‍🌾".split(","),
];
const FORMATS: readonly Format[] = [
  ...(["bold", "italic", "strike", "code"] as const).flatMap((format) => [format, format]),
  ...(["codeBlock", "quote", "bullets", "numbers", "checklist"] as const),
];

beforeEach(() => void vi.stubGlobal("IS_REACT_ACT_ENVIRONMENT", false));

function seeded(seed: number) {
  let state = seed;
  const below = (bound: number) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * bound);
  };
  const pick = <T,>(from: readonly T[]) => from[below(from.length)] as T;
  const text = (max: number) => Array.from({ length: 1 + below(max) }, () => pick(PIECES)).join("");
  return { below, pick, text };
}

function Mention({ text, userId }: { text: string; userId: string | null }) {
  return labelOf(text, NAMES.mention(userId ?? "") ?? {});
}

/** Renders a text as its recipients see it. */
function received(markdown: string): Element {
  const source = trimContent(markdown);
  const mentions = findMentions(source, (name) => NAMES.mention(name) && name);
  const holder = document.createElement("div");
  const root = createRoot(holder);
  flushSync(() =>
    root.render(
      <MentionContext value={Mention}>
        <Markdown source={source} mentions={mentions} collapsible={false} />
      </MentionContext>,
    ),
  );
  const copy = holder.cloneNode(true) as Element;
  root.unmount();
  return copy;
}

/**
 * Describes each visible character with the formatting around it. Emphasis on punctuation does not
 * count. A list without two items is sent as text with the same marker, so lists count by their markers.
 */
function appearance(root: Element): string {
  let found = "";
  let current = "";
  const add = (text: string, format: string) => {
    found += format === current ? text : `{${format}}${text}`;
    current = format;
  };
  const visit = (node: Node) => {
    if (node instanceof Text) {
      const around = (selector: string) =>
        node.parentElement?.closest(selector) ? `<${selector}>` : "";
      const block = ["blockquote", "pre", "table"].map(around).join("");
      const inline = ["strong", "em", "s", "code", "a"].map(around).join("");
      for (const character of node.data.replace(/\s/g, "")) {
        add(character, /[\p{L}\p{N}]/u.test(character) ? block + inline : block);
      }
    } else if (node instanceof Element && node.localName !== "figcaption") {
      if (node instanceof HTMLLIElement && hasOwnText(node)) {
        const list = node.parentElement as HTMLOListElement;
        const number = `${list.start + [...list.children].indexOf(node)}.`;
        const typed = /"(.*) "/.exec(node.getAttribute("style") ?? "")?.[1];
        const sign = list.matches("[data-marker='*'], .list-disc") ? "*" : "-";
        const box = [...node.querySelectorAll("input")].find(
          (input) => input.closest("li") === node,
        );
        const quote = node.closest("blockquote") ? "<blockquote>" : "";
        add(typed ?? (list.matches("ol") ? number : sign), quote);
        found += box ? `<checked=${box.hasAttribute("checked")}>` : "";
      }
      node.childNodes.forEach(visit);
    }
  };
  visit(root);
  return found;
}

/** A caret cannot stand inside a surrogate pair. */
function caretAt({ doc }: TestEditor, pos: number): number {
  return /^[\udc00-\udfff]/.test(doc.resolve(pos).nodeAfter?.text ?? "") ? pos - 1 : pos;
}

function hasOwnText(item: Element): boolean {
  const copy = item.cloneNode(true) as Element;
  copy
    .querySelectorAll("ul, ol, blockquote, pre, figure, table, p ~ p")
    .forEach((block) => void block.remove());
  return copy.textContent.trim() !== "" || !item.closest(".ProseMirror");
}

test("every literal line arrives as typed, key by key or pasted", () => {
  const typed = new TestEditor();
  for (const line of AS_TYPED) {
    for (const enter of [() => typed.type(line), () => typed.paste(line)]) {
      typed.editor.setText("");
      enter();
      expect([typed.text, typed.editor.element.textContent]).toEqual([line, line]);
      typed.editor.setText(line === "x" ? "y" : "x");
    }
  }
});

test("the editor shows what recipients see, after any edits", () => {
  const { below, pick, text } = seeded(85);
  const typed = new TestEditor();
  for (let run = 0; run < 150; run++) {
    typed.text = text(8);
    typed.editor.setText(typed.text);
    const steps = [JSON.stringify(typed.text)];
    for (let step = 0; step < 6; step++) {
      const [from, to] = [0, 1].map(() => caretAt(typed, below(typed.doc.content.size))) as [
        number,
        number,
      ];
      const action = pick(["type", "type", "paste", "format", "format", "link", "key"] as const);
      const argument =
        action === "format"
          ? pick(FORMATS)
          : action === "key"
            ? pick(["⌫", "⌫⌫", "\n", "⇥"])
            : text(2);
      const end = action === "format" || action === "link" || below(4) === 0 ? to : from;
      steps.push(`${action} ${JSON.stringify(argument)} at ${from}-${end}`);
      typed.select(from, end);
      if (action === "format") {
        typed.editor.run(toggleFormat(argument as Format));
      } else if (action === "link") {
        typed.editor.run((state) => setLink(state, "https://x.yz/a_(b"));
      } else {
        typed[action === "paste" ? "paste" : "type"](argument);
      }
      typed.doc.check();
      // A mention that the user is still typing stays text.
      if (!/@[\p{L}\p{N}._-]*$/u.test(typed.editor.context()?.text ?? "")) {
        expect(
          appearance(typed.editor.element),
          `${steps.join("\n")}\n${JSON.stringify(typed.text)}`,
        ).toBe(appearance(received(typed.text)));
      }
    }
  }
});

test("words that are added without parsing give the same result as a full check", () => {
  const { below, pick, text } = seeded(16);
  const typed = new TestEditor();
  const words = ["so", "1", "x", "日本", "é", " ", " ", ".", ",", "!", "'", "。"];
  for (let run = 0; run < 150; run++) {
    const stored = `${text(4)} one two ${text(4)}`;
    typed.text = stored;
    typed.editor.setText(stored);
    const pos = caretAt(typed, below(typed.doc.content.size));
    const keys = `${text(2)} a${Array.from({ length: 5 }, () => pick(words)).join("")}`;
    typed.select(pos, pos);
    typed.type(keys);
    const { doc, text: markdown } = typed;
    typed.editor.refresh();
    expect(
      [typed.doc.toString(), appearance(received(typed.text))],
      JSON.stringify([stored, pos, keys]),
    ).toEqual([doc.toString(), appearance(received(markdown))]);
  }
});

test("opening a text shows it as it is, and changes no byte", () => {
  const { text } = seeded(4);
  const typed = new TestEditor();
  for (let run = 0; run < 150; run++) {
    const stored = `${text(12)}

end`;
    typed.text = stored;
    typed.editor.setText(stored);
    typed.editor.refresh();
    expect(appearance(typed.editor.element), JSON.stringify(stored)).toBe(
      appearance(received(stored)),
    );
    expect(typed.type("s⌫").text).toBe(stored);
  }
});

test("documents survive serializing and parsing", () => {
  const { text } = seeded(5);
  for (let run = 0; run < 1000; run++) {
    const stored = text(12);
    const { tr, doc } = EditorState.create({ doc: openMarkdown(stored, NAMES) });
    const { markdown, reading } = toMarkdown(doc);
    reconcile(tr, toDocument(reading, NAMES));
    expect(tr.doc.textContent, JSON.stringify([stored, markdown])).toBe(doc.textContent);
    expect(tr.docChanged, JSON.stringify([stored, markdown])).toBe(false);
  }
});

test("Backspace reverts any automatic conversion", () => {
  const { text } = seeded(7);
  const typed = new TestEditor();
  let conversions = 0;
  for (let run = 0; run < 300; run++) {
    typed.editor.setText("");
    const keys = [...text(5).replace(/[\n@\\]/g, "")];
    for (const [index, key] of keys.entries()) {
      const before = typed.doc.textContent;
      if (typed.type(key) && wasConverted(typed.editor.view.state)) {
        conversions++;
        expect(typed.type("⌫").doc.textContent, keys.slice(0, index + 1).join("")).toBe(
          before + key,
        );
        break;
      }
    }
    typed.editor.setText("x");
  }
  expect(conversions).toBeGreaterThan(50);
});
