import { BlockReader } from "./BlockReader";
import { linesOf } from "./blocks";
import { InlineReader } from "./InlineReader";
import { maskCode, withMasks } from "./mask";
import { type Node, syntaxNodes } from "./syntaxNodes";
import type { ParsedText } from "./tree";

/**
 * Parses the subset of GitHub Flavored Markdown used in chat: emphasis, code, links, quotes, lists
 * and tables. A character is hidden only if it cannot be meant literally. Where the Markdown parser
 * would disagree, it receives a copy with that character masked. The output is always sliced from
 * the original text. A note can also have headings, and more blocks.
 */
export function parseMarkdown(typed: string, isNote = false): ParsedText {
  const source = typed.replace(/\r\n?/g, "\n");
  return read(source, escapesIn(source, isNote), isNote);
}

const ESCAPES = /(?<![\\\u2063])(\\+)(?=[*_~`[\]()>+\-.])/g;
/** The label of a link, if all brackets in it are escaped. */
const LINK_LABEL = /(?<!\\)\[(?:[^[\]\n]|(?<=\\)[[\]])*(?<!\\)\]\([a-z]+:/gi;

/**
 * Finds the backslashes that escape a bracket in a link label, or syntax which would otherwise have
 * applied.
 */
function escapesIn(source: string, isNote: boolean): Set<number> {
  const found = new Set<number>();
  const candidates = [...source.matchAll(ESCAPES)];
  if (candidates.length === 0) {
    return found;
  }
  for (const label of source.matchAll(LINK_LABEL)) {
    for (const { index } of label[0].matchAll(/\\[[\]]/g)) {
      found.add(label.index + index);
    }
  }
  const { shown } = read(source.replace(ESCAPES, ""), new Set(), isNote);
  let removed = 0;
  let next = 0;
  for (const { index, 0: run } of candidates) {
    const bare = index - removed;
    removed += run.length;
    while ((shown[next]?.to ?? Number.POSITIVE_INFINITY) <= bare) {
      next++;
    }
    const worked = bare < (shown[next]?.from ?? Number.POSITIVE_INFINITY);
    // `C:\*` is a path.
    if (
      worked &&
      run.length % 2 === 1 &&
      !/(?:^|[^A-Za-z])[A-Za-z]:$/.test(source.slice(Math.max(0, index - 3), index))
    ) {
      found.add(index + run.length - 1);
    }
  }
  return found;
}

function read(source: string, escapes: Set<number>, isNote: boolean): ParsedText {
  const text = new InlineReader(source, escapes);
  const blocks = new BlockReader(text, isNote).read(nodesOf(text, isNote));
  return { blocks, shown: text.shown, marks: text.marks, parts: text.parts };
}

function nodesOf(
  { source, codeSpans, escapes, addresses }: InlineReader,
  isNote: boolean,
): readonly Node[] {
  const code = [...codeSpans.values()];
  const masked = withMasks(maskCode(source, code), [
    ...Array.from(escapes, (at) => ({ from: at, to: at + 2 })),
    ...addresses,
  ]);
  const { literal, rows } = linesOf(masked);
  const text = withMasks(
    LABELLED_LINK.test(source) ? masked : masked.replaceAll("[", "x"),
    literal.map((at) => ({ from: at, to: at + 1 })),
  ).replace(/^\uFEFF/, "x"); // The parser would drop the byte order mark and shift all offsets.
  const costly = rows + (text.match(COSTLY)?.length ?? 0);
  if (!HAS_MARKUP.test(text) || costly > (isNote ? MAX_COSTLY_IN_NOTE : MAX_COSTLY)) {
    return plainLines(source);
  }
  return syntaxNodes(text, code, isNote ? cheapSection : undefined);
}

/** The parser's time grows faster than the size of a section, so the limit of a message applies to each. */
function cheapSection(text: string): readonly Node[] | undefined {
  const costly = (text.match(COSTLY)?.length ?? 0) + (text.match(/\|.*/g)?.length ?? 0);
  return HAS_MARKUP.test(text) && costly <= MAX_COSTLY ? undefined : plainLines(text);
}

/** Matches code, labelled links, lists, quotes and tables. Most messages have none. */
const HAS_MARKUP =
  /`|\]\(|^[ \t]*(?:[-*>]|\d{1,9}[.)])(?:[ \t]|$)|^[ \t]*(?:[|:][ \t]*:?)?-[-:| \t]*$/m;
/**
 * Matches constructs that are slow to parse. A text with too many skips the parser, to avoid
 * dropped frames.
 */
const COSTLY = /^[ \t]*(?:[-*>]|\d{1,9}[.)])(?=\s)|`+|\]\(/gm;
const MAX_COSTLY = 240;
/** Enough for 32 KiB of list items with 16 bytes each. */
const MAX_COSTLY_IN_NOTE = 2048;
const LABELLED_LINK = /\]\([ \t\n]*(?:https?|mailto|tel):/i;

/** A fast path that returns what the parser would for a text without such syntax. */
function plainLines(source: string): readonly Node[] {
  const nodes: Node[] = [];
  let from = 0;
  for (const line of source.split("\n")) {
    const to = from + line.length;
    nodes.push({ type: "data", from, to, children: [] });
    nodes.push({ type: "lineEnding", from: to, to: to + 1, children: [] });
    from = to + 1;
  }
  return nodes.slice(0, -1);
}
