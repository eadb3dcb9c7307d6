import type { FormatShortcut } from "@kodama/ui";
import { toggleMark } from "prosemirror-commands";
import type { MarkType, NodeType, ResolvedPos } from "prosemirror-model";
import { wrapRangeInList } from "prosemirror-schema-list";
import { type Command, type EditorState, TextSelection, type Transaction } from "prosemirror-state";
import { isInTable } from "prosemirror-tables";
import { findWrapping, liftTarget } from "prosemirror-transform";
import { toMarkdown } from "../markdown/toMarkdown";
import { isList, marks, nodes, schema } from "../schema";
import { codeToParagraphs, isInItem, outdent } from "./blocks";

/** The formats that need no further input. A link needs its address. */
export type Format = Exclude<FormatShortcut, "link"> | "checklist";

const MARKS = {
  bold: marks.strong,
  italic: marks.emphasis,
  strike: marks.strike,
  code: marks.code,
};

/** Returns the command that adds a format to the selection, or removes it if it is there. */
export function toggleFormat(format: Format): Command {
  switch (format) {
    case "bold":
    case "italic":
    case "strike":
      return toggleEmphasis(MARKS[format]);
    case "code":
      return (state, dispatch) => {
        const { $from, $to } = state.selection;
        const isInline = $from.sameParent($to) && $from.parent.type === nodes.paragraph;
        return (isInline ? toggleMark(marks.code) : toggleCodeBlock)(state, dispatch);
      };
    case "codeBlock":
      return toggleCodeBlock;
    case "quote":
      return toggleQuote;
    default:
      return toggleList(format);
  }
}

export function hasFormat({ doc, selection, storedMarks }: EditorState, format: Format): boolean {
  const { $from, from, to, empty } = selection;
  switch (format) {
    case "codeBlock":
      return $from.parent.type === nodes.code_block;
    case "quote":
      return depthOf($from, nodes.quote) > 0;
    case "bullets":
    case "numbers":
    case "checklist":
      return isInItem($from) && listFormatAt($from) === format;
    default:
      return empty
        ? !!MARKS[format].isInSet(storedMarks ?? $from.marks())
        : doc.rangeHasMark(from, to, MARKS[format]);
  }
}

/** The spaces to try before and after new emphasis. */
const PADDINGS = [
  ["", ""],
  [" ", ""],
  ["", " "],
  [" ", " "],
] as const;

/** Most emphasis needs a word boundary. Inside a word or a Japanese sentence, a space makes one. */
function toggleEmphasis(type: MarkType): Command {
  return (state, dispatch) => {
    const { $from, $to, from, to, empty } = state.selection;
    const isRemoval = empty
      ? type.isInSet(state.storedMarks ?? $from.marks())
      : state.doc.rangeHasMark(from, to, type);
    if (isRemoval || !$from.sameParent($to) || !$from.parent.type.allowsMarkType(type)) {
      return toggleMark(type)(state, dispatch);
    }
    const padded = ([before, after]: readonly [string, string]): Transaction => {
      const tr = state.tr
        .insert(to, after ? schema.text(after) : [])
        .insert(from, before ? schema.text(before) : []);
      const [start, end] = [from + before.length, to + before.length];
      tr.setSelection(TextSelection.create(tr.doc, start, end)).addMark(start, end, type.create());
      return empty
        ? tr.setStoredMarks(type.create().addToSet(state.storedMarks ?? $from.marks()))
        : tr;
    };
    // Delimiters only work around text, so a caret is tested with a letter.
    const works = (tr: Transaction) => !toMarkdown((empty ? tr.insertText("a") : tr).doc).isLossy;
    dispatch?.(padded(PADDINGS.find((padding) => works(padded(padding))) ?? PADDINGS[0]));
    return true;
  };
}

/** A list item cannot hold a code block, so the selected items become its lines. */
const toggleCodeBlock: Command = (state, dispatch) => {
  const { $from, $to } = state.selection;
  if (isInTable(state) || !$from.parent.isTextblock || !$to.parent.isTextblock) {
    return false;
  }
  if ($from.parent.type === nodes.code_block) {
    dispatch?.(codeToParagraphs(state));
    return true;
  }
  const text = state.doc.textBetween($from.start(), $to.end(), "\n");
  const tr = state.tr.delete($from.start(), $to.end());
  for (let $line = tr.selection.$from; isInItem($line); $line = tr.selection.$from) {
    const range = $line.blockRange();
    const target = range && liftTarget(range);
    if (!range || target === null) {
      return false;
    }
    tr.lift(range, target);
  }
  tr.setBlockType(tr.selection.from, tr.selection.from, nodes.code_block).insertText(text);
  dispatch?.(tr.scrollIntoView());
  return true;
};

/** A quote goes around whole lists and tables. */
const toggleQuote: Command = (state, dispatch) => {
  const { $from, $to } = state.selection;
  const quoted = $from.blockRange($to, ({ type }) => type === nodes.quote);
  if (quoted) {
    dispatch?.(state.tr.lift(quoted, quoted.depth - 1).scrollIntoView());
    return true;
  }
  const range = $from.blockRange($to, ({ type }) => type === nodes.doc);
  const wrapping = range && findWrapping(range, nodes.quote);
  if (range && wrapping) {
    dispatch?.(state.tr.wrap(range, wrapping).scrollIntoView());
  }
  return !!wrapping;
};

function toggleList(format: "bullets" | "numbers" | "checklist"): Command {
  const type = format === "numbers" ? nodes.ordered_list : nodes.bullet_list;
  return (state, dispatch) => {
    const { $from, $to } = state.selection;
    if (hasFormat(state, format)) {
      return outdent(state, dispatch);
    }
    const { tr } = state;
    const list = $from.blockRange($to, isList);
    const range = $from.blockRange($to);
    if (list && list.parent.type !== type) {
      tr.setNodeMarkup(list.$from.before(list.depth), type, {});
    } else if (
      !list &&
      !(range && $from.parent.type === nodes.paragraph && wrapRangeInList(tr, range, type))
    ) {
      return false;
    }
    const items = tr.selection.$from.blockRange(tr.selection.$to, isList);
    items?.parent.forEach(({ attrs }, offset, index) => {
      const isSelected = items.startIndex <= index && index < items.endIndex;
      const own = format === "checklist" ? (attrs["checked"] ?? false) : null;
      const checked = isSelected ? own : attrs["checked"];
      tr.setNodeMarkup(items.$from.start(items.depth) + offset, null, { checked });
    });
    dispatch?.(tr.scrollIntoView());
    return true;
  };
}

function listFormatAt($pos: ResolvedPos): Format {
  const hasCheckbox = $pos.node(-1).attrs["checked"] !== null;
  return hasCheckbox
    ? "checklist"
    : $pos.node(-2).type === nodes.ordered_list
      ? "numbers"
      : "bullets";
}

function depthOf($pos: ResolvedPos, type: NodeType): number {
  let depth = $pos.depth;
  while (depth > 0 && $pos.node(depth).type !== type) {
    depth--;
  }
  return depth;
}
