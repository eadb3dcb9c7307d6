import { Fragment, type Node, Slice } from "prosemirror-model";
import type { EditorState, Transaction } from "prosemirror-state";
import { safeHref } from "../../../../markdown/links";
import { isInCodeBlock } from "../editing/codeBlocks";
import { caretLine, lineAt, moveTo, setManaged, syntaxLine } from "../editing/lines";
import { setLink } from "../editing/links";
import { linesOf, marks } from "../schema";
import { visibility, write } from "../source/write";
import { TooComplex } from "./cleanHtml";
import { codeOf, readClipboard } from "./readClipboard";

/** A way to paste the clipboard. The notice offers the next one. */
export interface Paste {
  readonly tr: Transaction;
  readonly notice?: "asText" | "asCode" | "tooComplex";
  readonly next?: () => Paste;
}

/** Converts HTML. The alternatives are its plain text, and that text as code if Markdown hides a part of it. */
export function paste(state: EditorState, text: string, html: string): Paste {
  // A spreadsheet ends even one cell with a line break.
  const plain = /<table\b/i.test(html) ? text.replace(/\n$/, "") : text;
  const active = state.storedMarks ?? state.selection.$from.marks();
  const asText = (): Paste => {
    const tr = plain === "" ? state.tr : insertLines(state.tr, linesOf(plain, active));
    return hidesText(tr.doc, state.selection.from, tr.selection.from) && !isInCodeBlock(state)
      ? { tr, notice: "asCode", next: () => ({ tr: pasteLines(state, codeOf(plain)) }) }
      : { tr };
  };
  try {
    const isInCode = isInCodeBlock(state) || marks.code.isInSet(active);
    const tr = !isInCode && pasteFormatted(state, text, html);
    return tr ? { tr, notice: "asText", next: asText } : asText();
  } catch (error) {
    if (error instanceof TooComplex) {
      return { tr: asText().tr, notice: "tooComplex" };
    }
    throw error;
  }
}

function pasteFormatted(state: EditorState, text: string, html: string): Transaction | undefined {
  const { $from, $to, empty } = state.selection;
  const href = /^\S+$/.test(text.trim()) && safeHref(text.trim());
  const selected = state.doc.textBetween($from.pos, $to.pos).trim();
  if (href && !empty && $from.sameParent($to) && selected !== "" && !/^\w+:\/\//.test(selected)) {
    return moveTo(setLink(state, href), $to.pos);
  }
  const lines = readClipboard(text, html);
  return lines && pasteLines(state, lines);
}

/** Replaces the selection with converted lines. A block gets lines of its own, and the caret goes below it. */
function pasteLines(state: EditorState, lines: readonly Node[]): Transaction {
  const isTable = (line: Node | undefined) =>
    lines.length > 1 && /^\|.*\|$/.test(line?.textContent ?? "");
  const isBlock = (line: Node | undefined) => line?.attrs["isManaged"] || isTable(line);
  const [first, last] = [lines[0], lines.at(-1)];
  const { from } = state.selection;
  const line = caretLine(state);
  // A list replaces the empty item that it is pasted into.
  const start = isBlock(first) && from === line.contentAt ? line.start : from;
  const before = isBlock(first) && start > line.start ? [syntaxLine("")] : [];
  const after = Array(isTable(last) ? 2 : Number(isBlock(last))).fill(syntaxLine(""));
  const tr = insertLines(state.tr.delete(start, from), [...before, ...lines, ...after]);
  if (isBlock(first) && before.length === 0) {
    setManaged(tr, lineAt(tr.doc, start), true);
  }
  return tr.setStoredMarks([]);
}

function insertLines(tr: Transaction, lines: readonly Node[]): Transaction {
  const { from, to } = tr.selection;
  const [start, end] = [Math.max(from, 1), Math.min(to, tr.doc.content.size - 1)];
  const slice = new Slice(Fragment.from(lines), 1, 1);
  return moveTo(tr.replace(start, end, slice), start + slice.size);
}

/** Whether the parser hides characters in a range of a document, other than spaces and line breaks. */
function hidesText(doc: Node, from: number, to: number): boolean {
  const source = write(doc);
  const { text, positions } = source;
  return visibility(source).some((isShown, at) => {
    const [pos = 0, next = 0] = [positions[at], positions[at + 1]];
    return !isShown && from <= pos && pos < Math.min(next, to) && text[at]?.trim();
  });
}
