import type { Range } from "../../../markdown/tree";

/** A text and its selected range. */
export interface Selection extends Range {
  readonly text: string;
}

/** Matches the indentation and quote markers of a line, and then its list marker. */
export const LINE_PREFIX = /^((?:[ \t]*> )*[ \t]*)((?:[-*]|\d+[.)]) (?:\[[ xX]] )?)?/;

/** Surrounds the selected text, which stays selected. */
export function wrap({ text, from, to }: Selection, open: string, close: string): Selection {
  return {
    text: text.slice(0, from) + open + text.slice(from, to) + close + text.slice(to),
    from: from + open.length,
    to: to + open.length,
  };
}

/** Replaces a range, and moves the selection with the text around it. */
export function replace(selection: Selection, { from, to }: Range, added = ""): Selection {
  const move = (at: number) => (at < from ? at : from + added.length + Math.max(0, at - to));
  return {
    text: selection.text.slice(0, from) + added + selection.text.slice(to),
    from: move(selection.from),
    to: move(selection.to),
  };
}

/** Returns the selected lines. Blank lines count only if there is no other. */
export function linesOf({ text, from, to }: Selection): readonly (Range & { line: string })[] {
  const lines = [...text.matchAll(/^.*$/gm)]
    .map(({ index, 0: line }) => ({ from: index, to: index + line.length, line }))
    .filter((line) => line.to >= from && (line.from < to || line.from === from));
  const filled = lines.filter(({ line }) => line.trim() !== "");
  return filled.length > 0 ? filled : lines.slice(0, 1);
}
