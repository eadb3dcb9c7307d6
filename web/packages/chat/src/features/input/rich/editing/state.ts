import { baseKeymap, chainCommands } from "prosemirror-commands";
import { history, redo, undo } from "prosemirror-history";
import { keymap } from "prosemirror-keymap";
import { type Command, EditorState, Selection } from "prosemirror-state";
import { tableEditing } from "prosemirror-tables";
import {
  type ConversionOptions,
  conversion,
  openMarkdown,
  revertConversion,
} from "../markdown/conversion";
import { marks } from "../schema";
import { indent, lineBeside, newLine, unindent, unwrapBlock } from "./blocks";
import { listNumbers } from "./listNumbers";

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

/** The input decides first whether Enter sends the message. */
const KEYS = keymap({
  Enter: newLine,
  "Shift-Enter": newLine,
  Backspace: chainCommands(revertConversion, unwrapBlock),
  Tab: indent,
  "Shift-Tab": unindent,
  ArrowUp: lineBeside("up"),
  ArrowDown: lineBeside("down"),
  ArrowRight: chainCommands(leaveInlineCode, lineBeside("forward")),
  "Mod-z": undo,
  "Mod-y": redo,
  "Mod-Shift-z": redo,
});

/** Creates the state for a text, with the caret at its end and nothing to undo. */
export function createState(markdown: string, options: ConversionOptions): EditorState {
  const doc = openMarkdown(markdown, options.names());
  return EditorState.create({
    doc,
    selection: Selection.atEnd(doc),
    plugins: [
      KEYS,
      keymap(baseKeymap),
      history(),
      conversion(markdown, options),
      tableEditing(),
      listNumbers,
    ],
  });
}
