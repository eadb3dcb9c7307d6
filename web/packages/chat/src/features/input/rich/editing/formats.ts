import type { FormatShortcut } from "@kodama/ui";
import type { Mark, MarkType } from "prosemirror-model";
import type { Command, EditorState, Transaction } from "prosemirror-state";
import type { Marks } from "../../../../markdown/tree";
import { marks } from "../schema";
import { absorb } from "../source/open";
import { inDocument, rangesOf, write } from "../source/write";
import { codeBlockAt, toggleCodeBlock } from "./codeBlocks";
import { caretLine, type Line, linesBetween, setManaged, setSyntax } from "./lines";

/** The formats that need no further input. A link needs its address. */
export type Format = Exclude<FormatShortcut, "link"> | "checklist";

type ListFormat = "bullets" | "numbers" | "checklist";

const MARKS = {
  bold: marks.strong,
  italic: marks.emphasis,
  strike: marks.strike,
  code: marks.code,
};

/** Returns the command that adds a format to the selection, or removes it if it is there. */
export function toggleFormat(format: Format): Command {
  return (state, dispatch) => {
    const isMultiline = selectedLines(state).length > 1;
    if (format === "codeBlock" || (format === "code" && (isMultiline || codeBlockAt(state)))) {
      return toggleCodeBlock(state, dispatch);
    }
    if (codeBlockAt(state)) {
      return false;
    }
    const isOn = hasFormat(state, format);
    const { tr } = state;
    if (format === "quote") {
      setQuote(tr, !isOn);
    } else if (format === "bullets" || format === "numbers" || format === "checklist") {
      setList(tr, isOn ? undefined : format);
    } else {
      setMark(tr, MARKS[format], !isOn, typedPairs(state, MARKS[format]));
    }
    dispatch?.(tr.scrollIntoView());
    return true;
  };
}

export function hasFormat(state: EditorState, format: Format): boolean {
  const { $from, from, to, empty } = state.selection;
  switch (format) {
    case "codeBlock":
      return codeBlockAt(state) !== undefined;
    case "quote":
      return caretLine(state).quote !== "";
    case "bullets":
    case "numbers":
    case "checklist":
      return listFormatOf(caretLine(state)) === format;
    default:
      return (
        typedPairs(state, MARKS[format]).length > 0 ||
        (empty
          ? !!MARKS[format].isInSet(state.storedMarks ?? $from.marks())
          : state.doc.rangeHasMark(from, to, MARKS[format]))
      );
  }
}

/** Returns the typed delimiters of a format that apply to the selection. */
function typedPairs({ doc, selection }: EditorState, { name }: MarkType) {
  const source = write(doc);
  return source.parsed.marks.filter(({ kind, open, close }) => {
    const [first, last] = [inDocument(source, open), inDocument(source, close)];
    const isTyped = first.from < first.to;
    return kind === name && isTyped && first.from < selection.to && selection.from < last.to;
  });
}

function setMark(tr: Transaction, type: MarkType, isOn: boolean, typed: readonly Marks[]): void {
  absorb(tr, write(tr.doc), typed);
  const { from, to, empty } = tr.selection;
  if (empty) {
    isOn ? tr.addStoredMark(type.create()) : tr.removeStoredMark(type);
  } else if (isOn) {
    formatContent(tr, from, to, type.create());
  } else {
    tr.removeMark(from, to, type);
  }
}

/** Adds a mark to a range, except to the syntax of its list items and quotes. */
export function formatContent(tr: Transaction, from: number, to: number, mark: Mark): Transaction {
  const markers = rangesOf(tr.doc, "marker").map((marker) => marker.from);
  for (const { markerAt, contentAt, end } of linesBetween(tr.doc, from, to)) {
    const start = Math.max(from, markers.includes(markerAt) ? contentAt : markerAt);
    tr.addMark(start, Math.max(start, Math.min(to, end)), mark);
  }
  return tr;
}

function selectedLines({ doc, selection }: EditorState | Transaction): Line[] {
  return linesBetween(doc, selection.from, selection.to);
}

function setQuote(tr: Transaction, isOn: boolean): void {
  for (const line of selectedLines(tr).reverse()) {
    const outer = isOn ? "" : (/^ *> ?/.exec(line.quote)?.[0] ?? "");
    setManaged(setSyntax(tr, line.start, line.start + outer.length, isOn ? "> " : ""), line, isOn);
  }
}

function listFormatOf({ marker, hasCheckbox }: Line): ListFormat | undefined {
  return hasCheckbox ? "checklist" : /\d/.test(marker) ? "numbers" : marker ? "bullets" : undefined;
}

function setList(tr: Transaction, format: ListFormat | undefined): void {
  const selected = selectedLines(tr);
  const lines = selected.filter(({ markerAt, end }) => selected.length === 1 || markerAt < end);
  for (const [index, line] of [...lines.entries()].reverse()) {
    const number = lines.slice(0, index + 1).filter(({ indent }) => indent === line.indent).length;
    const syntax = { bullets: "- ", numbers: `${number}. `, checklist: "- [ ] " };
    setSyntax(tr, line.markerAt, line.contentAt, format ? syntax[format] : "");
    setManaged(tr, line, format !== undefined || line.quote !== "");
  }
}
