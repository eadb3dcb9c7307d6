import type { Node } from "prosemirror-model";
import type { Command, EditorState, Transaction } from "prosemirror-state";
import { rangesOf } from "../source/write";
import {
  breakLine,
  caretLine,
  type Line,
  lineAt,
  lineBeside,
  linesBetween,
  setManaged,
  setSyntax,
} from "./lines";

const HAS_WORD = /[\p{L}\p{N}\p{Extended_Pictographic}]/u;

/**
 * Returns the first line of the list item at the caret. A typed item without a sibling counts, unless it
 * is more likely a date or an emoticon, such as "12. Dezember".
 */
export function itemAt(state: EditorState): Line | undefined {
  const { doc } = state;
  const line = caretLine(state);
  const item = rangesOf(doc, "item").findLast(
    ({ from, to }) => from <= line.end && line.start <= to,
  );
  if (line.marker) {
    const isLikely =
      /^(?:[-*]|1[.)])$/.test(line.marker) &&
      HAS_WORD.test(line.text.slice(line.contentAt - line.start));
    const isItem = item?.from === line.markerAt || line.isManaged || isLikely;
    return isItem ? line : undefined;
  }
  // The lines of typed or pasted text, such as YAML, are not continued.
  return item && line.isManaged ? lineAt(doc, item.from) : undefined;
}

/** Starts the next item. On an empty item, it leaves one level of the list. */
export const nextItem: Command = (state, dispatch) => {
  const item = itemAt(state);
  if (!item || state.selection.from < item.contentAt) {
    return false;
  }
  if (item.contentAt === item.end && item.end === state.selection.from) {
    return outdent(state, dispatch) || removePrefix(state, dispatch);
  }
  const syntax = `${item.quote}${item.indent}${nextMarker(item.marker)} `;
  const tr = breakLine(state.tr, syntax + (item.hasCheckbox ? "[ ] " : ""));
  dispatch?.(renumber(tr, lineAt(tr.doc, tr.selection.from)));
  return true;
};

/** Starts a line in the same quote. On an empty line, it leaves the quote. */
export const nextQuotedLine: Command = (state, dispatch) => {
  const { quote, end, contentAt } = caretLine(state);
  if (!quote || state.selection.from < contentAt) {
    return false;
  }
  if (contentAt === end) {
    return removePrefix(state, dispatch);
  }
  dispatch?.(breakLine(state.tr, quote));
  return true;
};

/** Starts a line in the same item or quote. After typed block syntax, it adds only the line break. */
export const continueLine: Command = (state, dispatch) => {
  const line = caretLine(state);
  const isManaged = line.isManaged && state.selection.from >= line.contentAt;
  const item = isManaged && itemAt(state);
  if (!item && isManaged && nextQuotedLine(state, dispatch)) {
    return true;
  }
  dispatch?.(breakLine(state.tr, item ? item.quote + contentIndent(item) : ""));
  return true;
};

export const indent: Command = (state, dispatch) => {
  const item = itemAt(state);
  const sibling = item && itemAbove(state.doc, item, item.indent.length);
  if (!item || sibling?.indent !== item.indent) {
    return false;
  }
  dispatch?.(moveItem(state.tr, item, contentIndent(sibling)));
  return true;
};

export const outdent: Command = (state, dispatch) => {
  const item = itemAt(state);
  const parent = item && itemAbove(state.doc, item, item.indent.length - 1);
  if (!item || !parent) {
    return false;
  }
  dispatch?.(moveItem(state.tr, item, parent.indent));
  return true;
};

/** At the start of the content of an item or a quote, removes its syntax. */
export const removePrefix: Command = (state, dispatch) => {
  const line = caretLine(state);
  const { start, quote, marker, contentAt } = line;
  if (!state.selection.empty || state.selection.from !== contentAt || !(marker || quote)) {
    return false;
  }
  const kept = marker ? quote : quote.replace(/ *> ?$/, "");
  dispatch?.(setManaged(state.tr.delete(start + kept.length, contentAt), line, kept !== ""));
  return true;
};

/** Lets block syntax that the user types out of habit replace the syntax that the editor has supplied. */
export function retypedPrefix(state: EditorState, key: string): Transaction | undefined {
  const line = caretLine(state);
  const { start, end, text, marker, markerAt, contentAt } = line;
  if (!line.isManaged || start === 1 || state.selection.from !== end || contentAt === start) {
    return undefined;
  }
  // A typed quote marker already counts as part of the prefix.
  const typed = (/^[> ]+>$/.test(text) ? ">" : text.slice(contentAt - start)) + key;
  if (!/^(?:[-*>]|\d{1,9}[.)])? $/.test(typed)) {
    return undefined;
  }
  const isMarker = !/^>? $/.test(typed);
  const from = isMarker && marker ? markerAt : start + (typed === "> " ? 0 : line.quote.length);
  return setManaged(setSyntax(state.tr, from, end, typed), line, false);
}

export function nextMarker(marker: string): string {
  return marker.replace(/\d+/, (number) => String(Math.min(Number(number) + 1, 999_999_999)));
}

function contentIndent({ indent, marker }: Line): string {
  return indent + " ".repeat(marker.length + 1);
}

/** Returns the closest item above in the same list that is not indented further than a limit. */
function itemAbove(doc: Node, item: Line, maxIndent: number): Line | undefined {
  const above = linesBetween(doc, 0, item.start - 1).findLast(
    ({ indent, marker }) => indent.length <= maxIndent && (marker !== "" || indent === ""),
  );
  return above?.marker && above.quote === item.quote ? above : undefined;
}

/** Returns the lines below an item that are indented further. */
function linesWithin(doc: Node, item: Line): Line[] {
  const below = linesBetween(doc, item.end + 1, doc.content.size);
  const end = below.findIndex(({ indent }) => indent.length <= item.indent.length);
  return end < 0 ? below : below.slice(0, end);
}

/** Indents an item with its content, and gives it the marker of its new list. */
function moveItem(tr: Transaction, item: Line, indent: string): Transaction {
  for (const { start, quote } of [item, ...linesWithin(tr.doc, item)].reverse()) {
    setSyntax(tr, start + quote.length, start + quote.length + item.indent.length, indent);
  }
  const moved = lineAt(tr.doc, item.start);
  const above = itemAbove(tr.doc, moved, indent.length);
  const marker =
    above?.indent === indent ? nextMarker(above.marker) : item.marker.replace(/\d+/, "1");
  setSyntax(tr, moved.markerAt, moved.markerAt + item.marker.length, marker);
  return renumber(setManaged(tr, moved, true), lineAt(tr.doc, item.start));
}

/** Raises the numbers below a new item for as long as they collide. */
function renumber(tr: Transaction, item: Line): Transaction {
  const next = lineBeside(tr.doc, linesWithin(tr.doc, item).at(-1) ?? item, 1);
  const isRepeated = next?.marker === item.marker && next.indent === item.indent;
  if (!isRepeated || !/\d/.test(item.marker)) {
    return tr;
  }
  setSyntax(tr, next.markerAt, next.markerAt + next.marker.length, nextMarker(next.marker));
  return renumber(tr, lineAt(tr.doc, next.start));
}
