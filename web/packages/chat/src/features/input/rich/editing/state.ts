import { baseKeymap, chainCommands } from "prosemirror-commands";
import { history, redo, undo } from "prosemirror-history";
import { keymap } from "prosemirror-keymap";
import { type Command, EditorState, Selection, type Transaction } from "prosemirror-state";
import { caretLines, type DrawingOptions, drawing, redraw } from "../drawing/drawing";
import { marks } from "../schema";
import { open } from "../source/open";
import {
  codeBlockAt,
  isInCodeBlock,
  nextCodeLine,
  openCodeBlock,
  retypedFence,
} from "./codeBlocks";
import { caretLine, lineAt, moveTo, syntaxLine } from "./lines";
import {
  continueLine,
  indent,
  itemAt,
  nextItem,
  nextQuotedLine,
  outdent,
  removePrefix,
  retypedPrefix,
} from "./lists";
import { cellAt, nextCell, nextRow, retypedRow } from "./tables";

/** Whether Enter continues the block at the caret instead of sending the message. */
export function continuesBlock(state: EditorState): boolean {
  return isInCodeBlock(state) || cellAt(state) !== undefined || itemAt(state) !== undefined;
}

/** Code has no lists, tables or quotes, whatever its lines start with. */
function outsideCode(...commands: Command[]): Command {
  return (state, dispatch) => !isInCodeBlock(state) && chainCommands(...commands)(state, dispatch);
}

export const tab = outsideCode(nextCell(1), indent);
export const shiftTab = outsideCode(nextCell(-1), outdent);

/** Returns the change for a key that repeats syntax which the editor has supplied. */
export function retypedSyntax(state: EditorState, key: string): Transaction | undefined {
  return state.selection.empty
    ? (retypedFence(state, key) ??
        (codeBlockAt(state) ? undefined : (retypedRow(state, key) ?? retypedPrefix(state, key))))
    : undefined;
}

/** At the end of a line, the arrow key ends inline code, which has no other visible exit. */
const leaveInlineCode: Command = (state, dispatch) => {
  const { $head, empty } = state.selection;
  const isAtEnd = empty && $head.parentOffset === $head.parent.content.size;
  if (!isAtEnd || !marks.code.isInSet(state.storedMarks ?? $head.marks())) {
    return false;
  }
  dispatch?.(state.tr.removeStoredMark(marks.code));
  return true;
};

/** In the last line of a code block or table that ends the message, the arrow key adds a line below. */
const leaveBlock: Command = (state, dispatch, view) => {
  const { doc, selection, tr } = state;
  const [line, last] = [caretLine(state), lineAt(doc, doc.content.size)];
  const endsCode = codeBlockAt(state)?.[1].start === last.start && line.end + 2 >= last.start;
  const endsTable = line.start === last.start && cellAt(state);
  if (!selection.empty || !(endsTable || (endsCode && view?.endOfTextblock("down")))) {
    return false;
  }
  tr.insert(doc.content.size, Array(endsTable ? 2 : 1).fill(syntaxLine("")));
  dispatch?.(moveTo(tr, tr.doc.content.size - 1));
  return true;
};

/** The input decides first whether Enter sends the message. */
const KEYS = keymap({
  Enter: chainCommands(
    openCodeBlock,
    nextCodeLine,
    nextRow,
    nextItem,
    nextQuotedLine,
    continueLine,
  ),
  "Shift-Enter": (state, dispatch) =>
    (codeBlockAt(state)?.[1].isManaged && nextCodeLine(state, dispatch)) ||
    continueLine(state, dispatch),
  Backspace: outsideCode(
    (state, dispatch) => caretLine(state).isManaged && removePrefix(state, dispatch),
  ),
  Tab: tab,
  "Shift-Tab": shiftTab,
  ArrowDown: leaveBlock,
  ArrowRight: leaveInlineCode,
  "Mod-z": undo,
  "Mod-y": redo,
  "Mod-Shift-z": redo,
});

/** Creates the state for a text, with the caret at its end and nothing to undo. */
export function createState(
  markdown: string,
  options: DrawingOptions,
  isNote = false,
): EditorState {
  const doc = open(markdown, isNote);
  const state = EditorState.create({
    doc,
    selection: Selection.atEnd(doc),
    plugins: [KEYS, keymap(baseKeymap), history(), drawing(options), caretLines],
  });
  return markdown === "" ? state : state.apply(redraw(state));
}
