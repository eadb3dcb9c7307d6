import { Mark, type Node } from "prosemirror-model";
import { splitLines } from "../../../../markdown/lines";
import { safeHref } from "../../../../markdown/links";
import { tokenize } from "../../../../markdown/tokenize";
import type { Range } from "../../../../markdown/tree";
import { isFormat, marks } from "../schema";

/** The characters of a document, without the delimiters of its formats. */
export interface Characters {
  readonly text: string;
  /** The text with chips and marked code masked, in which all syntax is typed. */
  readonly typed: string;
  /** The document position of each character, and of the end of the text. */
  readonly positions: readonly number[];
  readonly formats: readonly (readonly Mark[])[];
}

/** Where a pair of delimiters goes. Spans nest, and none crosses a line break. */
export interface Span extends Range {
  readonly mark: Mark;
}

const TYPED_LINK = /\[[^[\]\n]+]\((?:https?|mailto|tel):(?:[^\s()]|\([^\s()]*\))+\)/gi;

export function charactersOf(doc: Node): Characters {
  let text = "";
  let typed = "";
  const positions: number[] = [];
  const formats: (readonly Mark[])[] = [];
  doc.forEach((line, before) => {
    line.forEach((node, offset) => {
      const source = node.textContent;
      const active = node.marks.filter(isFormat);
      text += source;
      typed += node.isText && !marks.code.isInSet(active) ? source : "<".repeat(source.length);
      for (let at = 0; at < source.length; at++) {
        positions.push(before + 1 + offset + (node.isText ? at : 0));
        formats.push(active);
      }
    });
    text += "\n";
    typed += "\n";
    positions.push(before + line.nodeSize - 1);
    formats.push(Mark.none);
  });
  return { text: text.slice(0, -1), typed, positions, formats };
}

/** Returns the spans of a text in the order in which they open. Emphasis never starts or ends with a space. */
export function spansOf(characters: Characters): readonly Span[] {
  if (characters.formats.every(({ length }) => length === 0)) {
    return [];
  }
  const formats = fittedToSyntax(characters);
  const spans: Span[] = [];
  const open: { mark: Mark; from: number; to: number }[] = [];
  const endOf = (mark: Mark, from: number) => {
    let to = from;
    while (mark.isInSet(formats[to] ?? [])) {
      to++;
    }
    // Code is innermost, because it would show the delimiters inside it.
    return mark.type === marks.code ? from : to;
  };
  for (let at = 0; at < formats.length; at++) {
    const active = formats[at] ?? Mark.none;
    if (active.length + open.length === 0) {
      continue;
    }
    const ended = open.findIndex(({ mark }) => !mark.isInSet(active));
    open.length = ended < 0 ? open.length : ended;
    if (active.length === 0 || (!characters.text[at]?.trim() && !marks.code.isInSet(active))) {
      continue;
    }
    const isNew = (mark: Mark) => !open.some((span) => span.mark.eq(mark));
    if (open.at(-1)?.mark.type === marks.code && active.some(isNew)) {
      open.pop();
    }
    for (const mark of active.filter(isNew).sort((a, b) => endOf(b, at) - endOf(a, at))) {
      const span = { mark, from: at, to: at };
      open.push(span);
      spans.push(span);
    }
    for (const span of open) {
      span.to = at + 1;
    }
  }
  return spans;
}

/** Moves the boundaries of formats out of typed code, links and table syntax, which they would break. */
function fittedToSyntax({ text, typed, formats }: Characters): readonly (readonly Mark[])[] {
  const fitted = [...formats];
  const unite = (from: number, to: number, canLink: boolean) => {
    const all = [...new Set(fitted.slice(from, to))].flat();
    const united = all
      .filter(({ type }) => canLink || type !== marks.link)
      .reduce((set, mark) => mark.addToSet(set), Mark.none);
    fitted.fill(typed.slice(from, to).includes("\n") ? Mark.none : united, from, to);
  };
  for (const { from, to, content, isTableRow } of splitLines(typed)) {
    const syntax = /^[-|: \t]+$/.test(content) ? /./g : /(?<!\\)\|/g;
    for (const { index } of isTableRow ? typed.slice(from, to).matchAll(syntax) : []) {
      fitted[from + index] = Mark.none;
    }
  }
  for (const { kind, from, to } of tokenize(typed)) {
    if (kind === "code" || safeHref(typed.slice(from, to)) !== null) {
      unite(from, to, true);
    }
  }
  for (const { index, 0: link } of text.matchAll(TYPED_LINK)) {
    unite(index, index + link.length, false);
  }
  return fitted;
}
