import type { Node } from "prosemirror-model";
import { ESCAPE, ITEM, PIN } from "../../../../markdown/markers";
import { parseMarkdown } from "../../../../markdown/parser";
import type { Marks, ParsedText, Part, Range } from "../../../../markdown/tree";
import { linesBetween } from "../editing/lines";
import { marks } from "../schema";
import { type Characters, charactersOf, type Span, spansOf } from "./spans";

/** The Markdown of a document, and how recipients parse it. */
export interface Source {
  readonly text: string;
  readonly parsed: ParsedText;
  /** The document position of each offset. A delimiter has that of the character after it. */
  readonly positions: readonly number[];
}

/** A span, or the start of the content of a list item that a command has made. */
type Format = Span | (Range & { readonly mark?: undefined });

/** The spellings that are tried for a format, in this order. */
const PLAIN = 0;
const PINNED = 1;
const OMITTED = 2;

const DELIMITERS: Record<string, string> = { emphasis: "*", strong: "**", strike: "~~" };

const written = new WeakMap<Node, Source>();

/**
 * Returns the Markdown of a document. It only inserts: every character of the document is in the result,
 * in order. A format gets plain delimiters if the parser accepts them, and pinned ones otherwise.
 */
export function write(doc: Node): Source {
  const known = written.get(doc);
  if (known) {
    return known;
  }
  const characters = charactersOf(doc);
  const formats = [...itemsOf(doc, characters), ...spansOf(characters)];
  const spellings = new Map<Format, number>(formats.map((format) => [format, PLAIN]));
  for (;;) {
    const { text, positions, ranges } = spell(characters, spellings);
    const parsed = parseMarkdown(text);
    const found = new Set([
      ...parsed.marks.map(({ kind, open, close }) => `${kind} ${open.from} ${close.to}`),
      ...parsed.parts.map(({ kind, from }) => `${kind} ${from}`),
    ]);
    const rejected = [...ranges].filter(
      ([{ mark }, { from, to }]) =>
        !found.has(mark ? `${mark.type.name} ${from} ${to}` : `item ${from}`),
    );
    if (rejected.length === 0) {
      written.set(doc, { text, parsed, positions });
      return { text, parsed, positions };
    }
    // A rejected format can break its neighbors, so none is omitted while another can be pinned.
    const unpinned = rejected.filter(([format]) => spellings.get(format) === PLAIN);
    for (const [format] of unpinned.length > 0 ? unpinned : rejected) {
      spellings.set(format, unpinned.length > 0 ? PINNED : OMITTED);
    }
  }
}

/** Converts a range of the Markdown to a range of the document. */
export function inDocument({ positions }: Source, { from, to }: Range): Range {
  return { from: positions[from] ?? 0, to: positions[to] ?? 0 };
}

/** Returns the ranges of a document in which the parser finds a kind of element, with its syntax. */
export function rangesOf(doc: Node, kind: Marks["kind"] | Part["kind"]): readonly Range[] {
  const source = write(doc);
  const { marks: pairs, parts } = source.parsed;
  return [
    ...pairs.map(({ kind, open, close }) => ({ kind, from: open.from, to: close.to })),
    ...parts,
  ]
    .filter((element) => element.kind === kind)
    .map((element) => inDocument(source, element));
}

/** Returns for each offset of the Markdown whether recipients see its character. */
export function visibility({ text, parsed }: Source): readonly boolean[] {
  const isShown = new Array<boolean>(text.length).fill(false);
  for (const { from, to } of parsed.shown) {
    isShown.fill(true, from, to);
  }
  return isShown;
}

/** The ranges are the markers of the items, with any checkbox. */
function itemsOf(doc: Node, { positions }: Characters): readonly Format[] {
  return linesBetween(doc, 0, doc.content.size)
    .filter(({ isManaged, marker }) => isManaged && marker)
    .map(({ markerAt, contentAt }) => ({
      from: positions.indexOf(markerAt),
      to: positions.indexOf(contentAt),
    }));
}

/** Inserts the delimiters, and returns the range that each format has in the result. */
function spell(characters: Characters, spellings: ReadonlyMap<Format, number>) {
  type Insertion = { readonly text: string; readonly onWritten?: (end: number) => void };
  const insertions: Insertion[][] = [];
  const at = (offset: number) => (insertions[offset] ??= []);
  const ranges = new Map<Format, Range>();
  const escaped: number[] = [];
  for (const [format, spelling] of spellings) {
    if (spelling === OMITTED) {
      continue;
    }
    const isPinned = spelling === PINNED;
    const [open, close] = format.mark
      ? delimitersOf(format, isPinned, characters.text)
      : ["", isPinned ? ITEM : ""];
    let from = 0;
    // A delimiter after a backslash would be escaped, and two runs of backticks would merge.
    if (isPinned && /^[`[]/.test(open) && /[\\`]/.test(characters.text[format.from - 1] ?? "")) {
      at(format.from).push({ text: PIN });
    }
    at(format.from).push({ text: open, onWritten: (end) => (from = end - open.length) });
    at(format.to).unshift({ text: close, onWritten: (to) => ranges.set(format, { from, to }) });
    const label = isPinned && open === "[" ? characters.text.slice(format.from, format.to) : "";
    for (const { index } of label.matchAll(/(?<!\u2063)[[\]\\]/g)) {
      if (!marks.code.isInSet(characters.formats[format.from + index] ?? [])) {
        escaped.push(format.from + index);
      }
    }
  }
  for (const offset of escaped) {
    at(offset).push({ text: ESCAPE });
  }
  let text = "";
  const positions: number[] = [];
  let copied = 0;
  const copyUntil = (end: number) => {
    text += characters.text.slice(copied, end);
    while (copied < end) {
      positions.push(characters.positions[copied++] ?? 0);
    }
  };
  insertions.forEach((inserted, offset) => {
    copyUntil(offset);
    for (const insertion of inserted) {
      text += insertion.text;
      while (positions.length < text.length) {
        positions.push(characters.positions[offset] ?? 0);
      }
      insertion.onWritten?.(text.length);
    }
  });
  copyUntil(characters.positions.length);
  return { text, positions, ranges };
}

function delimitersOf({ mark, from, to }: Span, isPinned: boolean, text: string): [string, string] {
  if (mark.type === marks.link) {
    return ["[", `](${mark.attrs["href"]})`];
  }
  if (mark.type !== marks.code) {
    const delimiter = DELIMITERS[mark.type.name] ?? "";
    const spelled = isPinned ? PIN + delimiter + PIN : delimiter;
    return [spelled, spelled];
  }
  const code = text.slice(from, to);
  // A single backtick can be an apostrophe, and any run can pair with a typed one of its length.
  const ticks = backticksFor(isPinned ? text : code, isPinned ? 2 : 1);
  const padding = /^`|`$|^ .*\S.* $/.test(code) ? " " : "";
  return [ticks + padding, padding + ticks + (text[to] === "`" ? PIN : "")];
}

/** Returns a run of backticks that is longer than any in a text. */
export function backticksFor(text: string, minimum: number): string {
  const lengths = Array.from(text.matchAll(/`+/g), ([run]) => run.length + 1);
  return "`".repeat(Math.max(minimum, ...lengths));
}
