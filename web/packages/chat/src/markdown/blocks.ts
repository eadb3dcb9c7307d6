import { MAX_DEPTH, QUOTE } from "./lines";
import { ITEM } from "./markers";

/**
 * Determines which lines start a block. In chat, users type characters that standard Markdown would
 * consume. A quote needs `> ` followed by text, so `>_<`, `>:(` and `>>> print(1)` are literal. A
 * list item needs `- `, `* ` or a number, and an adjacent or enclosing item of the same kind; a
 * lone one is a dash, a footnote or a date, unless it has a checkbox or the item marker.
 */
export interface Lines {
  /** The offsets of block markers that are literal text. */
  readonly literal: readonly number[];
  /** The number of lines that may be table rows. */
  readonly rows: number;
}

/** Matches the marker of a heading in a note. */
export const HEADING = /^(#{1,3})[ \t]+(?=\S)/;
export const CHECKBOX = /^\[([ xX])][^\S\n]+(?=\S)/;
const LIST_ITEM = /^([ \t]*)([-*]|\d{1,9}([.)]))[ \t]+(?=\S)/;
/** Matches what Markdown would treat as the start of a list or quote. */
const BLOCK_MARKER = /^[ \t]*(?:>|(?:[-+*]|\d{1,9}[.)])(?=\s|$))/;

interface ListItem {
  readonly indent: number;
  readonly kind: string;
  /**
   * The offsets of its marker and of lone items nested in it, which are literal if it is. Empty
   * once it has a sibling.
   */
  lone: readonly number[];
  hasSiblings: boolean;
}

/** @param source the result of `maskCode`, in which three backticks are always a fence */
export function linesOf(source: string): Lines {
  const lines = source.split("\n");
  const literal: number[] = [];
  let rows = 0;
  /** The open items that the next one may be a sibling of, by indentation. */
  const open: ListItem[] = [];
  let depthBefore = 0;
  const leave = (until: number) => {
    while (open.length > 0 && (open.at(-1)?.indent ?? 0) >= until) {
      const { lone } = open.pop() as ListItem;
      const around = open.at(-1);
      if (around === undefined) {
        literal.push(...lone);
      } else if (!around.hasSiblings) {
        around.lone = [...around.lone, ...lone];
      }
    }
  };
  let offset = 0;
  let isInCode = false;
  for (const line of lines) {
    const { depth, at } = quoted(line, depthBefore);
    const text = line.slice(at);
    const isFence = text.includes("```");
    if (isInCode) {
      isInCode = !isFence;
    } else {
      if (depth !== depthBefore) {
        leave(0);
      }
      depthBefore = depth;
      const point = LIST_ITEM.exec(text);
      if (text.includes("|")) {
        rows++;
      }
      if (isFence) {
        leave(0);
        isInCode = true;
      } else if (point) {
        const indent = point[1]?.length ?? 0;
        const kind = point[3] ?? point[2] ?? "";
        leave(indent + 1);
        const beside = open.at(-1);
        const emoji = offset + at + point[0].trimEnd().length - 1;
        const isSibling = beside?.indent === indent && beside.kind === kind;
        if (!isSibling) {
          leave(indent);
          open.push({ indent, kind, lone: [emoji], hasSiblings: false });
        }
        const content = text.slice(point[0].length);
        if (isSibling || CHECKBOX.test(content) || content.startsWith(ITEM)) {
          for (const point of open) {
            point.hasSiblings = true;
            point.lone = [];
          }
        }
        literal.push(...markersOf(content, offset + at + point[0].length));
      } else {
        const isBlank = text.trim() === "";
        // A list may continue after a blank line.
        leave(isBlank ? (open[0]?.hasSiblings ? Number.POSITIVE_INFINITY : 0) : text.search(/\S/));
        literal.push(...markersOf(text, offset + at));
      }
    }
    offset += line.length + 1;
  }
  leave(0);
  return { literal, rows };
}

/** Returns a line's quote depth and the offset of its content. */
function quoted(line: string, before: number): { readonly depth: number; readonly at: number } {
  let depth = 0;
  let at = 0;
  for (; depth < MAX_DEPTH; depth++) {
    const quote = QUOTE.exec(line.slice(at));
    // A marker without text starts no quote, but continues an open one.
    if (quote === null || (depth >= before && line.slice(at + quote[0].length).trim() === "")) {
      break;
    }
    at += quote[0].length;
  }
  return { depth, at };
}

/** Returns the offset of the block marker at the start of a text, if there is one. */
function markersOf(text: string, offset: number): readonly number[] {
  const emoji = BLOCK_MARKER.exec(text);
  return emoji ? [offset + emoji[0].length - 1] : [];
}
