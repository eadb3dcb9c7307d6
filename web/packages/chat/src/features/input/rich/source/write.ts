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

const DELIMITERS: Record<string, string> = { emphasis: "*", strong: "**", strike: "~~" };

const written = new WeakMap<Node, Source>();

/**
 * Returns the Markdown of a document. It only inserts: every character of the document is in the result,
 * in order. A format gets plain delimiters if the parser accepts them, and pinned ones otherwise.
 */
export function write(doc: Node): Source {
  return written.get(doc) ?? (written.set(doc, sourceOf(doc)).get(doc) as Source);
}

function sourceOf(doc: Node): Source {
  const characters = charactersOf(doc);
  let formats = [...itemsOf(doc, characters), ...spansOf(characters)];
  const pinned = new Set<Format>();
  for (;;) {
    const { text, positions, ranges } = spell(characters, formats, pinned);
    const parsed = parseMarkdown(text, doc.attrs["isNote"]);
    const pairs = new Map(parsed.marks.map((pair) => [pair.open.from, pair]));
    const items = new Set(parsed.parts.map(({ kind, from }) => kind === "item" && from));
    const rejected = formats.filter((format) => {
      const [from = 0, to] = ranges.get(format) ?? [];
      const pair = pairs.get(from);
      return format.mark
        ? pair?.kind !== format.mark.type.name || pair.close.to !== to
        : !items.has(from);
    });
    if (rejected.length === 0) {
      return { text, parsed, positions };
    }
    // A rejected format can break its neighbors, so none is omitted while another can be pinned.
    if (rejected.every((format) => pinned.has(format))) {
      formats = formats.filter((format) => !rejected.includes(format));
    }
    for (const format of rejected) {
      pinned.add(format);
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
  const pairs = source.parsed.marks.filter((pair) => pair.kind === kind);
  return [
    ...pairs.map(({ open, close }) => ({ from: open.from, to: close.to })),
    ...source.parsed.parts.filter((part) => part.kind === kind),
  ].map((range) => inDocument(source, range));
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
  let offset = 0;
  const offsetOf = (pos: number) => (offset = positions.indexOf(pos, offset));
  return linesBetween(doc, 0, doc.content.size)
    .filter(({ isManaged, marker }) => isManaged && marker)
    .map(({ markerAt, contentAt }) => ({ from: offsetOf(markerAt), to: offsetOf(contentAt) }));
}

/** Inserts the delimiters, and returns where each format starts and ends in the result. */
function spell(characters: Characters, formats: readonly Format[], pinned: ReadonlySet<Format>) {
  const insertions: (readonly [string, Format?])[][] = [];
  const at = (offset: number) => (insertions[offset] ??= []);
  const escaped: number[] = [];
  for (const format of formats) {
    const isPinned = pinned.has(format);
    const [open, close] = format.mark
      ? delimitersOf(format, isPinned, characters.text)
      : ["", isPinned ? ITEM : ""];
    // A delimiter after a backslash would be escaped, and two runs of backticks would merge.
    if (isPinned && /^[`[]/.test(open) && /[\\`]/.test(characters.text[format.from - 1] ?? "")) {
      at(format.from).push([PIN]);
    }
    at(format.from).push([open, format]);
    at(format.to).unshift([close, format]);
    const label = isPinned && open === "[" ? characters.text.slice(format.from, format.to) : "";
    for (const { index } of label.matchAll(/(?<!\u2063)[[\]\\]/g)) {
      if (!marks.code.isInSet(characters.formats[format.from + index] ?? [])) {
        escaped.push(format.from + index);
      }
    }
  }
  for (const offset of escaped) {
    at(offset).push([ESCAPE]);
  }
  let text = "";
  const positions: number[] = [];
  const ranges = new Map<Format | undefined, readonly [number, number]>();
  characters.positions.forEach((pos, offset) => {
    for (const [delimiter, format] of insertions[offset] ?? []) {
      ranges.set(format, [ranges.get(format)?.[0] ?? text.length, text.length + delimiter.length]);
      text += delimiter;
    }
    while (positions.length <= text.length) {
      positions.push(pos);
    }
    text += characters.text.charAt(offset);
  });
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
