import { MAX_DEPTH, QUOTE } from "./lines";

/**
 * Which lines begin something in a chat, where people type signs that Markdown would take away. A line
 * begins
 *  - a quote with `> ` and something to quote: not `>_<`, `>:(` or `>>> print(1)`;
 *  - a point of a list with `- `, `* ` or a number, if another point of its kind stands next to it or
 *    around it: a lone one is a dash, a footnote or a date.
 */
export interface Lines {
  /** Offsets of signs that could begin something, and do not. */
  readonly literal: readonly number[];
  /** Numbers of the lines that may be rows of a table, from 1. */
  readonly rows: ReadonlySet<number>;
}

const LIST_ITEM = /^([ \t]*)([-*]|\d{1,9}([.)]))[ \t]+(?=\S)/;
/** What Markdown would take for the beginning of a list or a quote. */
const BLOCK_MARKER = /^[ \t]*(?:>|(?:[-+*]|\d{1,9}[.)])(?=\s|$))/;

interface ListItem {
  readonly indent: number;
  readonly kind: string;
  /** Its sign and those of lone points within it, which are literal with it; none once it has company. */
  lone: readonly number[];
  hasSiblings: boolean;
}

/** @param source the result of `maskCode`, in which three backticks are always a fence */
export function linesOf(source: string): Lines {
  const lines = source.split("\n");
  const literal: number[] = [];
  const rows = new Set<number>();
  /** The points that the next one may stand next to, by indentation. */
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
  for (const [index, line] of lines.entries()) {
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
        rows.add(index + 1);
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
        if (beside?.indent === indent && beside.kind === kind) {
          for (const point of open) {
            point.hasSiblings = true;
            point.lone = [];
          }
        } else {
          leave(indent);
          open.push({ indent, kind, lone: [emoji], hasSiblings: false });
        }
        literal.push(...markersOf(text.slice(point[0].length), offset + at + point[0].length));
      } else {
        const isBlank = text.trim() === "";
        // A list may go on below a blank line.
        leave(isBlank ? (open[0]?.hasSiblings ? Number.POSITIVE_INFINITY : 0) : text.search(/\S/));
        literal.push(...markersOf(text, offset + at));
      }
    }
    offset += line.length + 1;
  }
  leave(0);
  return { literal, rows };
}

/** How many quotes a line stands in, and where its own text begins. */
function quoted(line: string, before: number): { readonly depth: number; readonly at: number } {
  let depth = 0;
  let at = 0;
  for (; depth < MAX_DEPTH; depth++) {
    const quote = QUOTE.exec(line.slice(at));
    // Nothing is quoted by a lone sign, unless the quote has begun above.
    if (quote === null || (depth >= before && line.slice(at + quote[0].length).trim() === "")) {
      break;
    }
    at += quote[0].length;
  }
  return { depth, at };
}

/** The sign at the beginning of a text, if there is one. */
function markersOf(text: string, offset: number): readonly number[] {
  const emoji = BLOCK_MARKER.exec(text);
  return emoji ? [offset + emoji[0].length - 1] : [];
}
