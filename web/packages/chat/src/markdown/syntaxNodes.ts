import { postprocess, preprocess, parse as tokenizer } from "micromark";
import { codeFenced } from "micromark-core-commonmark";
import { gfmTable } from "micromark-extension-gfm-table";
import type { Construct, Event, Extension, State } from "micromark-util-types";
import type { Align, Range } from "./tree";

/** A token of micromark, with the tokens inside it. */
export interface Node extends Range {
  readonly type: string;
  /** For a table. */
  readonly align?: readonly Align[] | undefined;
  readonly children: Node[];
}

/** A blank line before an unindented one ends every construct but a code block. */
const SECTION_END = /\n\n(?=\S)|$/g;
const MAX_CACHED = 400;

/** The editor parses its text after each key press, which changes only one section. */
const cached = new Map<string, readonly Node[]>();

/** Runs micromark on a masked text, section by section. */
export function syntaxNodes(text: string, code: readonly Range[]): readonly Node[] {
  const nodes: Node[] = [];
  let start = 0;
  for (const { index, 0: gap } of text.matchAll(SECTION_END)) {
    if (!code.some(({ from, to }) => from < index && index < to)) {
      const section = text.slice(start, index + gap.length);
      const parsed = cached.get(section) ?? parseSection(section);
      if (cached.size >= MAX_CACHED) {
        cached.clear();
      }
      cached.set(section, parsed);
      nodes.push(...movedBy(start, parsed));
      start += section.length;
    }
  }
  return nodes;
}

function movedBy(offset: number, nodes: readonly Node[]): Node[] {
  return nodes.map(({ type, align, from, to, children }) => ({
    type,
    align,
    from: from + offset,
    to: to + offset,
    children: movedBy(offset, children),
  }));
}

const DISABLED_CONSTRUCTS: Extension = {
  disable: {
    null: [
      "attention",
      "autolink",
      "characterEscape",
      "characterReference",
      "codeFenced",
      "codeIndented",
      "definition",
      "hardBreakEscape",
      "headingAtx",
      "htmlFlow",
      "htmlText",
      "labelStartImage",
      "setextUnderline",
      "thematicBreak",
    ],
  },
};

/** Restricts a construct to start on certain lines. */
function onLines(construct: Construct, name: string, lines: ReadonlySet<number>): Construct {
  return {
    ...construct,
    name,
    tokenize(effects, ok, nok): State {
      const begin = construct.tokenize.call(this, effects, ok, nok);
      return (code) => (lines.has(this.now().line) ? begin(code) : nok(code));
    },
  };
}

/**
 * Disables lazy continuation: a quote or list item includes only lines that are marked or indented.
 */
const ENDS_WITH_ITS_LINES: Construct = {
  name: "endsWithItsLines",
  tokenize(_effects, ok, nok) {
    return (code) => (this.interrupt && this.parser.lazy[this.now().line] ? ok(code) : nok(code));
  },
};

const TABLE = [gfmTable().flow?.["null"] ?? []].flat()[0] as Construct;

function parseSection(text: string): readonly Node[] {
  const rows = text.split("\n").flatMap((line, index) => (line.includes("|") ? index + 1 : []));
  const flow = {
    96: { ...codeFenced, name: "code" },
    null: [ENDS_WITH_ITS_LINES, onLines(TABLE, "table", new Set(rows))],
  };
  const events = postprocess(
    tokenizer({ extensions: [DISABLED_CONSTRUCTS, { flow }] })
      .document()
      .write(preprocess()(text, undefined, true)),
  );
  return nested(events);
}

function nested(events: readonly Event[]): readonly Node[] {
  const root: Node[] = [];
  const open = [root];
  for (const [step, token] of events) {
    if (step === "exit") {
      open.pop();
      continue;
    }
    const children: Node[] = [];
    const { type, start, end } = token;
    const align = (token as { _align?: readonly Align[] })._align;
    open.at(-1)?.push({ type, align, from: start.offset, to: end.offset, children });
    open.push(children);
  }
  return root;
}
