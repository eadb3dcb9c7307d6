import type { Range } from "./tree";

/** A line of a message, without its line break. */
export interface Line extends Range {
  /** The number of block quotes around it. */
  readonly depth: number;
  /** The text after the quote markers. */
  readonly content: string;
  readonly isTableRow: boolean;
}

export const MAX_DEPTH = 6;
export const QUOTE = /^[ \t]*>(?:[ \t]|$)/;
const DELIMITER_ROW = /^(?=[^-]*-)(?=[^|]*\|)[-|: \t]+$/;

export function splitLines(text: string): readonly Line[] {
  const lines = [...text.matchAll(/([^\r\n]*)(?:\r\n?|\n|$)/g)].map(({ index, 1: line = "" }) => {
    const { depth, length } = quotePrefix(line, MAX_DEPTH);
    return { from: index, to: index + line.length, depth, content: line.slice(length) };
  });
  let isTableRow = false;
  return lines.map((line, index) => {
    isTableRow =
      line.content.includes("|") &&
      (isTableRow || DELIMITER_ROW.test(lines[index + 1]?.content ?? ""));
    return { ...line, isTableRow };
  });
}

/** Measures the quote markers at the start of a line, up to `maxDepth` of them. */
export function quotePrefix(line: string, maxDepth: number): { depth: number; length: number } {
  let depth = 0;
  let length = 0;
  for (; depth < maxDepth; depth++) {
    const marker = QUOTE.exec(line.slice(length));
    if (marker === null) {
      break;
    }
    length += marker[0].length;
  }
  return { depth, length };
}
