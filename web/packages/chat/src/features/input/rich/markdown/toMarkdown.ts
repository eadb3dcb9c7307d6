import type { Node } from "prosemirror-model";
import { TableMap } from "prosemirror-tables";
import { parseWithSource } from "../../../../markdown/parse";
import { tokenize } from "../../../../markdown/tokenize";
import type { Align, ParsedText, Range } from "../../../../markdown/tree";
import { isList, markersOf, nodes } from "../schema";
import { type Choices, fenceFor, InlineWriter, type Span } from "./inlineWriter";

/**
 * A message cannot have an empty list item or a list of one item, but a list has both while the user
 * writes it. The parser gets these two noncharacters as the text of such items.
 */
export const EMPTY_ITEM = "\uFDD0";
export const EXTRA_ITEM = "\uFDD1";
const PLACEHOLDER_LINE = /\n[^\n]*[\uFDD0\uFDD1](?=\n|$)/g;

/** A text, and what the parser of messages finds in it. */
export interface Reading {
  readonly source: string;
  readonly parsed: ParsedText;
  /** The offset of a mention that the user is still typing, which stays text. */
  readonly mentionAt?: number | undefined;
}

export interface Serialized {
  /** The text to store and send. */
  readonly markdown: string;
  /** The same text with placeholder items. */
  readonly reading: Reading;
  /** Whether some formatting cannot be expressed, such as italics inside a word. */
  readonly isLossy: boolean;
  /** The offset in `markdown` of each character, by its position. Empty if there are placeholders. */
  readonly offsets: readonly number[];
}

const DELIMITER_CELLS = { none: "---", left: ":--", right: "--:", center: ":-:" } as const;

/**
 * Serializes a document. The parser of messages decides which delimiters work and which literal
 * characters need a backslash, so this module has no copy of its rules. Other text is written as it
 * is, and may contain Markdown that the user has typed.
 *
 * @param mentionAt the position of the `@` of a mention that the user is still typing
 */
export function toMarkdown(doc: Node, mentionAt?: number): Serialized {
  const attempts = new Map<string, number>();
  const write = (escapes: ReadonlySet<number>) => {
    const writer = new BlockWriter({ attempts, escapes }).document(doc);
    const parsed = parseWithSource(writer.source);
    return { writer, parsed, isHidden: hiddenTest(writer.source, parsed) };
  };
  for (;;) {
    const bare = write(new Set());
    const escapes = escapesFor(bare.writer, bare.isHidden);
    const { writer, parsed, isHidden } = escapes.size > 0 ? write(escapes) : bare;
    const rejected = rejectedSpans(writer.spans, isHidden);
    if (rejected.length === 0) {
      return withoutPlaceholders(writer, parsed, mentionAt);
    }
    for (const { key } of rejected) {
      attempts.set(key, (attempts.get(key) ?? 0) + 1);
    }
  }
}

function withoutPlaceholders(
  { source, offsets, isLossy }: InlineWriter,
  parsedSource: ParsedText,
  mentionPos: number | undefined,
): Serialized {
  const mentionAt = mentionPos === undefined ? undefined : offsets[mentionPos];
  const reading = { source, parsed: parsedSource, mentionAt };
  const markdown = `\n${source}`.replace(PLACEHOLDER_LINE, "").slice(1);
  if (markdown === source) {
    return { markdown, reading, isLossy, offsets };
  }
  const parsed = parseWithSource(markdown);
  // A list of one item is text, in which a delimiter can pair with one on another line.
  const isSame = parsed.marks.length === parsedSource.marks.length;
  return {
    markdown,
    reading: isSame ? reading : { source: markdown, parsed },
    isLossy,
    offsets: [],
  };
}

type HiddenTest = (range: Range) => boolean;

function hiddenTest(source: string, { shown }: ParsedText): HiddenTest {
  const isShown = new Uint8Array(source.length);
  for (const { from, to } of shown) {
    isShown.fill(1, from, to);
  }
  return ({ from, to }) => !isShown.subarray(from, to).includes(1);
}

/** Returns the positions of the literal characters that the parser took as syntax. */
function escapesFor({ source, literals }: InlineWriter, isHidden: HiddenTest): ReadonlySet<number> {
  const hidden = literals.filter(({ offset }) => isHidden({ from: offset, to: offset + 1 }));
  // A backslash would end the address of a literal link.
  const addresses =
    hidden.length > 0 ? tokenize(source).filter(({ kind }) => kind === "address") : [];
  const isPlain = (at: number) => !addresses.some(({ from, to }) => from <= at && at < to);
  return new Set(hidden.filter(({ offset }) => isPlain(offset)).map(({ pos }) => pos));
}

/** A span around a rejected one may work once that is fixed, so it is not counted. */
function rejectedSpans(spans: readonly Span[], isHidden: HiddenTest): readonly Span[] {
  return spans
    .filter(({ open, close }) => !isHidden(open) || !isHidden(close))
    .filter(({ open }, index, all) => (all[index - 1]?.open.from ?? -1) < open.from);
}

class BlockWriter {
  readonly #out: InlineWriter;
  #isFirstLine = true;

  constructor(choices: Choices) {
    this.#out = new InlineWriter(choices);
  }

  document(doc: Node): InlineWriter {
    this.#children(doc, 0, () => "");
    return this.#out;
  }

  /** @param prefixOf returns the start of a child's lines, or undefined to skip it */
  #children(parent: Node, start: number, prefixOf: (index: number) => string | undefined): void {
    parent.forEach((node, offset, index) => {
      const prefix = prefixOf(index);
      if (prefix !== undefined) {
        if (index > 0 && needsBlankLine(parent.child(index - 1), node)) {
          this.#line(prefix.trimEnd());
        }
        this.#block(node, start + offset + 1, prefix);
      }
    });
  }

  #block(node: Node, start: number, prefix: string): void {
    if (node.type === nodes.paragraph) {
      this.#line(node.childCount > 0 ? prefix : prefix.trimEnd());
      this.#out.write(node, start, "line");
    } else if (node.type === nodes.code_block) {
      const fence = fenceFor(node.textContent, 3);
      for (const line of [fence + node.attrs["language"], ...node.textContent.split("\n"), fence]) {
        this.#line(line === "" ? prefix.trimEnd() : prefix + line);
      }
    } else if (node.type === nodes.quote) {
      // A marker without text starts no quote.
      const first = node.children.findIndex((child) => !isBlank(child));
      const last = node.children.findLastIndex((child) => !isBlank(child));
      this.#children(node, start, (i) => (first <= i && i <= last ? `${prefix}> ` : prefix));
    } else if (isList(node)) {
      this.#list(node, start, prefix);
    } else {
      this.#table(node, start, prefix);
    }
  }

  #list(list: Node, start: number, prefix: string): void {
    const markers = markersOf(list);
    if (list.childCount === 1) {
      this.#line(`${prefix}${markers[0]} ${EXTRA_ITEM}`);
    }
    list.forEach((item, offset, index) => {
      const marker = markers[index] ?? "-";
      const { checked } = item.attrs;
      const box = checked === null ? "" : checked ? "[x] " : "[ ] ";
      const text = item.child(0);
      this.#line(`${prefix}${marker} ${box}${isBlank(text) ? EMPTY_ITEM : ""}`);
      this.#out.write(text, start + offset + 2, "item");
      const indent = prefix + " ".repeat(marker.length + 1);
      this.#children(item, start + offset + 1, (child) => (child > 0 ? indent : undefined));
    });
  }

  /** A merged cell, which only a paste has, fills the first of its places. */
  #table(table: Node, start: number, prefix: string): void {
    const { map, width, height } = TableMap.get(table);
    const written = new Set([0]); // The map has 0 for a missing cell.
    for (let row = 0; row < height; row++) {
      const offsets = map.slice(row * width, (row + 1) * width);
      this.#line(`${prefix}|`);
      for (const offset of offsets) {
        this.#out.source += " ";
        const text = written.has(offset) ? null : table.nodeAt(offset + 1);
        written.add(offset);
        if (text) {
          this.#out.write(text, start + offset + 2, "cell");
        }
        this.#out.source += " |";
      }
      if (row === 0) {
        const align = (offset: number): Align => table.nodeAt(offset)?.attrs["align"] ?? "none";
        this.#line(`${prefix}| ${offsets.map((at) => DELIMITER_CELLS[align(at)]).join(" | ")} |`);
      }
    }
  }

  #line(start: string): void {
    this.#out.source += this.#isFirstLine ? start : `\n${start}`;
    this.#isFirstLine = false;
  }
}

/** Whether a block has nothing that recipients would see. */
export function isBlank(node: Node): boolean {
  return node.type === nodes.paragraph
    ? node.textContent.trim() === ""
    : node.type !== nodes.code_block && node.type !== nodes.table && node.children.every(isBlank);
}

/** Whether the parser would otherwise read a block as part of the previous one. */
function needsBlankLine(previous: Node, node: Node): boolean {
  if (previous.type === nodes.paragraph) {
    // Only a list that starts with 1 can interrupt a paragraph.
    return !isBlank(previous) && isList(node) && !/^(?:\D|1\D)/.test(markersOf(node)[0] ?? "");
  }
  return previous.type === nodes.table
    ? node.type !== nodes.paragraph || !isBlank(node)
    : previous.type === node.type && node.type !== nodes.code_block;
}
