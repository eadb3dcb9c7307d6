import { postprocess, preprocess, parse as tokenizer } from "micromark";
import { codeFenced } from "micromark-core-commonmark";
import { gfmTable } from "micromark-extension-gfm-table";
import type { Construct, Event, State } from "micromark-util-types";
import { DISABLED_CONSTRUCTS } from "./disabledConstructs";
import { memoized } from "./memoized";
import type { Align, Range } from "./tree";

/** A token of micromark, with the tokens inside it. */
export interface Node extends Range {
  readonly type: string;
  /** For a table. */
  readonly align?: readonly Align[] | undefined;
  readonly children: Node[];
}

/** Token types that belong to the enclosing quote or list rather than to the line. */
export const PREFIXES = new Set(["blockQuotePrefix", "listItemIndent", "listItemPrefix"]);

/** A blank line before an unindented one ends every construct but a code block. So does a list item. */
const SECTION_END = /\n\n(?=\S)|(?<=\S)\n(?=(?:[-*]|\d{1,9}[.)]) \S)|$/g;
/** Each section has a fixed cost, so a list is split only into sections of at least this length. */
const MIN_LIST_SECTION = 300;
/** Only the number 1 starts a list below a paragraph. */
const ENDS_IN_NUMBERED_LIST = /(?:^|\n(?=1[.)] ))(?:\d{1,9}[.)] \S.*\n)+$/;

const cachedSection = memoized(1000, parseSection);

/**
 * Runs micromark on a masked text, section by section, because a key press changes only one.
 *
 * @param bypass returns the nodes of a section that micromark must not parse
 */
export function syntaxNodes(
  text: string,
  code: readonly Range[],
  bypass?: (section: string) => readonly Node[] | undefined,
): readonly Node[] {
  const nodes: Node[] = [];
  let start = 0;
  const markerOf = ({ from, to }: Node) => /[-*.)]/.exec(text.slice(from, to))?.[0];
  for (const { index, 0: gap } of text.matchAll(SECTION_END)) {
    const section = text.slice(start, index + gap.length);
    const staysWhole =
      gap === "\n" &&
      (section.length < MIN_LIST_SECTION ||
        (/\d/.test(text.charAt(index + 1)) && !ENDS_IN_NUMBERED_LIST.test(section)));
    if (!staysWhole && !code.some(({ from, to }) => from < index && index < to)) {
      const parsed = movedBy(start, bypass?.(section) ?? cachedSection(section));
      const [list, ending, next] = [nodes.at(-2), nodes.at(-1), parsed[0]];
      if (
        ending?.type === "lineEnding" &&
        list?.type.startsWith("list") &&
        next?.type === list.type &&
        markerOf(list) === markerOf(next)
      ) {
        const children = [...list.children, ending, ...next.children];
        nodes.length -= 2;
        parsed[0] = { ...list, to: next.to, children };
      }
      nodes.push(...parsed);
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
    tokenizer({ extensions: [{ disable: { null: DISABLED_CONSTRUCTS }, flow }] })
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
