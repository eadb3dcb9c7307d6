import type { Mark, MarkType, Node } from "prosemirror-model";
import { FIRST, LAST } from "../../../../markdown/emphasis";
import type { Range } from "../../../../markdown/tree";
import { marks } from "../schema";

/** The choices for one version of the Markdown. */
export interface Choices {
  /** For each span, the number of ways to write it that the parser has rejected. */
  readonly attempts: ReadonlyMap<string, number>;
  /** The document positions of the characters that get a backslash. */
  readonly escapes: ReadonlySet<number>;
}

/** A piece of formatted text, with the source ranges of its delimiters. */
export interface Span {
  readonly key: string;
  readonly open: Range;
  readonly close: Range;
}

/** One code point or one chip. */
interface Unit {
  readonly text: string;
  readonly pos: number;
  readonly marks: readonly Mark[];
  readonly isChip: boolean;
}

/** How much of a span's edges stays outside its delimiters. */
type Trim = "nothing" | "spaces" | "punctuation" | "partialWords";

interface Variant {
  readonly open: string;
  readonly close: string;
  readonly trim: Trim;
  /** Set if it loses formatting that a space beside the span would keep. */
  readonly isLossy?: boolean;
}

const ESCAPABLE = /^[*_~`[\]>.)-]$/;
const WORD = /[\p{L}\p{N}\p{M}]/u;

/**
 * Appends the inline content of paragraphs to a source text. Whether a delimiter works depends on its
 * neighbors, so the caller checks the `spans` with the parser and writes again with other choices.
 */
export class InlineWriter {
  source = "";
  /** Inner spans precede outer ones. */
  readonly spans: Span[] = [];
  /** The characters of literal text that a backslash can escape. */
  readonly literals: { readonly offset: number; readonly pos: number }[] = [];
  /** The source offset of each character, by its document position. */
  readonly offsets: number[] = [];
  isLossy = false;
  readonly #choices: Choices;
  #units: readonly Unit[] = [];
  #isInCell = false;

  constructor(choices: Choices) {
    this.#choices = choices;
  }

  /** @param start the document position of the paragraph's content */
  write(paragraph: Node, start: number, place: "line" | "item" | "cell"): void {
    const units: Unit[] = [];
    paragraph.forEach((node, offset) => {
      let pos = start + offset;
      for (const text of node.isText ? node.textContent : [node.textContent]) {
        units.push({ text, pos, marks: node.marks, isChip: !node.isText });
        pos += text.length;
      }
    });
    this.#units = units;
    this.#isInCell = place === "cell";
    const [from, to] = this.#trimmed(0, units.length, place === "line" ? "nothing" : "spaces");
    this.#range(from, this.#isInCell ? to : units.length, [marks.literal, marks.autolink]);
  }

  /** Opens the mark that reaches farthest first, so that spans nest and are not split needlessly. */
  #range(from: number, to: number, done: readonly MarkType[]): void {
    const pending = (at: number) => this.#at(at).marks.filter(({ type }) => !done.includes(type));
    const endOf = (mark: Mark, start: number) => {
      let end = start;
      // Nothing can be formatted inside of code.
      const fits = () => mark.type !== marks.code || pending(end).length === 1;
      while (end < to && mark.isInSet(this.#at(end).marks) && fits()) {
        end++;
      }
      return end;
    };
    for (let at = from; at < to;) {
      let [mark, end] = [undefined as Mark | undefined, at];
      for (const candidate of pending(at)) {
        const reach = endOf(candidate, at);
        [mark, end] = reach > end ? [candidate, reach] : [mark, end];
      }
      if (mark) {
        this.#span(mark, at, end, [...done, mark.type]);
      } else {
        this.#unit(this.#at(end++), done);
      }
      at = end;
    }
  }

  #span(mark: Mark, from: number, to: number, done: readonly MarkType[]): void {
    const key = `${mark.type.name} ${this.#at(from).pos}`;
    const text = () =>
      this.#units
        .slice(from, to)
        .map((unit) => unit.text)
        .join("");
    const variant = variantsOf(mark, text)[this.#choices.attempts.get(key) ?? 0];
    const [start, end] = variant ? this.#trimmed(from, to, variant.trim) : [from, from];
    this.isLossy ||= !variant || !!variant.isLossy;
    this.#range(from, start, done);
    if (variant && start < end) {
      const open = this.#append(variant.open);
      this.#range(start, end, done);
      this.spans.push({ key, open, close: this.#append(variant.close) });
    }
    this.#range(end, to, done);
    if (!variant && mark.type === marks.link) {
      this.#append(` (${mark.attrs["href"]})`);
    }
  }

  #unit({ text, pos, marks: own, isChip }: Unit, done: readonly MarkType[]): void {
    this.offsets[pos] = this.source.length;
    if (!isChip && !done.includes(marks.code)) {
      const endsLabel = done.includes(marks.link) && (text === "[" || text === "]");
      if (endsLabel || (this.#isInCell && text === "|") || this.#choices.escapes.has(pos)) {
        this.source += "\\";
      } else if (own.length > 0 && marks.literal.isInSet(own) && ESCAPABLE.test(text)) {
        this.literals.push({ offset: this.source.length, pos });
      }
    }
    this.source += text;
  }

  #trimmed(from: number, to: number, trim: Trim): readonly [number, number] {
    const isWord = (at: number) => WORD.test(this.#units[at]?.text ?? "");
    const isEdge = (at: number, allowed: RegExp) => {
      const { text, isChip, marks: own } = this.#at(at);
      const isDelimited = isChip || marks.code.isInSet(own) || marks.link.isInSet(own);
      return (
        trim === "nothing" ||
        (text.trim() !== "" && (trim === "spaces" || isDelimited || allowed.test(text)))
      );
    };
    let [start, end] = [from, to];
    while (
      start < end &&
      (!isEdge(start, FIRST) || (trim === "partialWords" && isWord(start - 1)))
    ) {
      start++;
    }
    while (start < end && (!isEdge(end - 1, LAST) || (trim === "partialWords" && isWord(end)))) {
      end--;
    }
    return [start, end];
  }

  #append(text: string): Range {
    const from = this.source.length;
    this.source += text;
    return { from, to: this.source.length };
  }

  #at(index: number): Unit {
    return this.#units[index] as Unit;
  }
}

/** Returns the ways to write a span, best first. */
function variantsOf({ type, attrs }: Mark, text: () => string): readonly Variant[] {
  if (type === marks.link) {
    const href: string = attrs["href"];
    const encoded = href.replace(/[()|`<>\\ ]/g, (sign) => `%${sign.charCodeAt(0).toString(16)}`);
    return [href, encoded].map((url) => ({ open: "[", close: `](${url})`, trim: "spaces" }));
  }
  if (type === marks.code) {
    const code = text();
    const fence = fenceFor(code, 1);
    const gap = /^`|`$|^ .*\S.* $/.test(code) ? " " : "";
    // A single backtick does not open code inside a word.
    return [fence, `${fence}\``].map((ticks) => ({
      open: ticks + gap,
      close: gap + ticks,
      trim: "nothing",
    }));
  }
  const [first, ...others] =
    type === marks.emphasis ? ["*", "_"] : [type === marks.strong ? "**" : "~~"];
  const variant = (delimiter: string, trim: Trim) => ({ open: delimiter, close: delimiter, trim });
  return [
    variant(first, "spaces"),
    ...[first, ...others].map((delimiter) => variant(delimiter, "punctuation")),
    { ...variant(first, "partialWords"), isLossy: true },
  ];
}

/** Returns backticks that are longer than all those in the code. */
export function fenceFor(code: string, minimum: number): string {
  const longest = (code.match(/`+/g) ?? []).reduce((max, { length }) => Math.max(max, length), 0);
  return "`".repeat(Math.max(minimum, longest + 1));
}
