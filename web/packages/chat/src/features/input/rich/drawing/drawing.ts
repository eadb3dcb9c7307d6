import { type EditorState, Plugin, PluginKey, type Transaction } from "prosemirror-state";
import { Decoration, DecorationSet } from "prosemirror-view";
import type { Names } from "../../names";
import { tablesOf } from "../editing/tables";
import { marks } from "../schema";
import { updateChips } from "./chips";
import { decorationsOf } from "./decorations";

export interface DrawingOptions {
  names(): Names;
  isComposing(): boolean;
}

const key = new PluginKey<DecorationSet>("drawing");

/** Returns a transaction that draws the document again, for example after names have loaded. */
export function redraw(state: EditorState): Transaction {
  return state.tr.setMeta(key, true).setMeta("addToHistory", false);
}

/**
 * Keeps the look of the document equal to that of its Markdown. Nothing changes during an IME composition,
 * which a change to its DOM nodes would end.
 */
export function drawing({ names, isComposing }: DrawingOptions): Plugin<DecorationSet> {
  const isDue = (tr: Transaction) => (tr.docChanged || tr.getMeta(key)) && !isComposing();
  return new Plugin({
    key,
    state: {
      init: () => DecorationSet.empty,
      apply: (tr, drawn) => (isDue(tr) ? decorationsOf(tr.doc) : drawn.map(tr.mapping, tr.doc)),
    },
    appendTransaction(transactions, _, state) {
      if (!transactions.some(isDue)) {
        return null;
      }
      const { tr } = state;
      updateChips(tr, names());
      updateCells(tr);
      // What the user types on an emptied line is not syntax from a command.
      const { $head } = tr.selection;
      if ($head.parent.attrs["isManaged"] && $head.parent.childCount === 0) {
        tr.setNodeAttribute($head.before(), "isManaged", false);
      }
      const isUndoable = transactions.some(({ docChanged }) => docChanged);
      return tr.docChanged
        ? tr.setStoredMarks(state.storedMarks).setMeta("addToHistory", isUndoable)
        : null;
    },
    props: { decorations: (state) => key.getState(state) },
  });
}

/** Marks the lines at the ends of the selection, which show their syntax. */
export const caretLines = new Plugin({
  props: {
    decorations({ doc, selection: { $from, $to } }) {
      const ends = [$from, $to].filter(({ depth }) => depth > 0);
      return DecorationSet.create(
        doc,
        ends.map(($pos) => Decoration.node($pos.before(), $pos.after(), { "data-caret": "" })),
      );
    },
  },
});

function updateCells(tr: Transaction): void {
  let end = 0;
  for (const row of tablesOf(tr.doc).flat()) {
    for (const [column, { from, to, align = "none" }] of row.entries()) {
      tr.removeMark(end, from, marks.cell).addMark(from, to, marks.cell.create({ column, align }));
      end = to;
    }
  }
  tr.removeMark(end, tr.doc.content.size, marks.cell);
}
