import { chainCommands, exitCode, lift, splitBlock } from "prosemirror-commands";
import type { Node, ResolvedPos } from "prosemirror-model";
import { liftListItem, sinkListItem, splitListItem } from "prosemirror-schema-list";
import {
  type Command,
  type EditorState,
  Selection,
  TextSelection,
  type Transaction,
} from "prosemirror-state";
import {
  addRow,
  deleteRow,
  deleteTable,
  goToNextCell,
  isInTable,
  selectedRect,
} from "prosemirror-tables";
import { isCodeBlockOpen } from "../../content";
import { continueTypedTable, snapshotOf, withHint } from "../markdown/conversion";
import { isBlank } from "../markdown/toMarkdown";
import { marks, nodes, schema } from "../schema";

const OPENING_FENCE = /^ {0,3}`{3,}[ \t]*([\w+#.-]{1,32})?[ \t]*$/;
/** A line that becomes a list once it has a second item. */
const FIRST_ITEM = /^([-*]|\d{1,9}[.)]) +(?=.*[\p{L}\p{N}\p{Extended_Pictographic}])/u;
/** A line such as "12. Dezember" is rarely the start of a list, so Enter sends it. */
const LIKELY_FIRST_ITEM = /^(?:[-*]|1[.)]) /;

/** Whether Enter continues the block at the caret instead of sending the message. */
export function continuesBlock(state: EditorState): boolean {
  const { $head } = state.selection;
  const line = typedLine($head);
  return (
    $head.parent.type === nodes.code_block ||
    isInTable(state) ||
    isInItem($head) ||
    (FIRST_ITEM.test(line) && LIKELY_FIRST_ITEM.test(line)) ||
    isCodeBlockOpen(typedBefore(state))
  );
}

const newLineInCode: Command = (state, dispatch) => {
  const { $head } = state.selection;
  if ($head.parent.type !== nodes.code_block) {
    return false;
  }
  const endsBlock = isAtEnd($head) && $head.parent.textContent.endsWith("\n\n");
  dispatch?.(endsBlock ? leaveCode(state, 2) : state.tr.insertText("\n").scrollIntoView());
  return true;
};

const openCodeBlock: Command = (state, dispatch) => {
  const { $head, empty } = state.selection;
  const fence = empty && isAtEnd($head) && !isInItem($head) && OPENING_FENCE.exec(typedLine($head));
  if (!fence || !isCodeBlockOpen(typedBefore(state))) {
    return false;
  }
  const tr = state.tr.delete($head.start(), $head.end());
  tr.setBlockType($head.start(), $head.start(), nodes.code_block, { language: fence[1] ?? "" });
  dispatch?.(withHint(tr.scrollIntoView(), { revert: snapshotOf(state) }));
  return true;
};

/** Moves to the next row. A new row follows the last one, and an empty last row ends the table. */
const nextRow: Command = (state, dispatch) => {
  if (!isInTable(state)) {
    return false;
  }
  const rect = selectedRect(state);
  const { table, tableStart, bottom, map } = rect;
  const { tr } = state;
  const lastRow = table.lastChild as Node;
  const end = tableStart + table.content.size;
  if (bottom < map.height) {
    moveTo(tr, tableStart + map.positionAt(bottom, rect.left, table));
  } else if (bottom > 1 && isBlank(lastRow)) {
    moveTo(tr.insert(end + 1, nodes.paragraph.create()), end + 1).delete(
      end - lastRow.nodeSize,
      end,
    );
  } else {
    moveTo(addRow(tr, rect, bottom), end);
  }
  dispatch?.(tr);
  return true;
};

const startList: Command = (state, dispatch) => {
  const { $head, empty } = state.selection;
  const [prefix, marker] = FIRST_ITEM.exec(typedLine($head)) ?? [];
  if (!empty || !prefix || !marker || $head.parentOffset <= prefix.length || isInItem($head)) {
    return false;
  }
  const { parent, parentOffset } = $head;
  const items = [parent.cut(prefix.length, parentOffset), parent.cut(parentOffset)].map((line) =>
    nodes.item.create(null, line),
  );
  const list = (/\d/.test(marker) ? nodes.ordered_list : nodes.bullet_list).create(
    { marker },
    items,
  );
  const tr = state.tr.replaceWith($head.before(), $head.after(), list);
  moveTo(tr, $head.before() + 1 + (items[0]?.nodeSize ?? 0));
  dispatch?.(withHint(tr, { revert: snapshotOf(state.tr.split($head.pos)) }));
  return true;
};

const nextItem: Command = (state, dispatch) => {
  const { $head } = state.selection;
  if (!isInItem($head)) {
    return false;
  }
  const checked = $head.node(-1).attrs["checked"] === null ? null : false;
  const command = isBlank($head.parent)
    ? outdent
    : splitListItem(nodes.item, { marker: null, checked });
  return command(state, dispatch);
};

const leaveQuote: Command = (state, dispatch) => {
  const { $head } = state.selection;
  return isBlank($head.parent) && $head.node(-1).type === nodes.quote && lift(state, dispatch);
};

export const newLine = chainCommands(
  continueTypedTable,
  newLineInCode,
  nextRow,
  openCodeBlock,
  startList,
  nextItem,
  leaveQuote,
  splitBlock,
);

export const indent = chainCommands(goToNextCell(1), sinkListItem(nodes.item));

export const outdent = liftListItem(nodes.item);

/** Shift+Tab leaves the editor from an item that is not nested. */
export const unindent = chainCommands(
  goToNextCell(-1),
  (state, dispatch) =>
    state.selection.$head.depth > 3 &&
    state.selection.$head.node(-3).type === nodes.item &&
    outdent(state, dispatch),
);

/** Backspace at the start of a block removes its formatting, or an empty row of a table. */
export const unwrapBlock: Command = (state, dispatch) => {
  const { $head, empty } = state.selection;
  if (!empty || $head.parentOffset > 0) {
    return false;
  }
  if ($head.parent.type === nodes.code_block) {
    dispatch?.(codeToParagraphs(state));
    return true;
  }
  if (isInTable(state)) {
    const remove = chainCommands(deleteRow, deleteTable);
    return isBlank($head.node(-2))
      ? remove(state, dispatch)
      : goToNextCell(-1)(state, dispatch) || true;
  }
  const isFirst = $head.depth > 1 && $head.index(-1) === 0;
  return isFirst && (isInItem($head) ? outdent : lift)(state, dispatch);
};

/** An arrow key at the edge of the document adds a line beside a code block or table. */
export function lineBeside(side: "up" | "down" | "forward"): Command {
  return (state, dispatch, view) => {
    const { $head, empty } = state.selection;
    const isUp = side === "up";
    const isTable = isInTable(state);
    if (
      !empty ||
      !(isTable || $head.parent.type === nodes.code_block) ||
      !view?.endOfTextblock(side)
    ) {
      return false;
    }
    // Up and down leave a table from any cell of its outer row.
    const depth = $head.depth - (isTable && side !== "forward" ? 2 : 0);
    const $edge = state.doc.resolve(isUp ? $head.before(depth) : $head.after(depth));
    if (Selection.findFrom($edge, isUp ? -1 : 1, true)) {
      return false;
    }
    const at = isUp ? 0 : state.doc.content.size;
    dispatch?.(moveTo(state.tr.insert(at, nodes.paragraph.create()), at));
    return true;
  };
}

/**
 * Handles Markdown that is typed out of habit where the editor has already supplied it: a closing
 * fence, or the marker of the next list item or quoted line.
 */
export function redundantSyntax(state: EditorState, text: string): Transaction | undefined {
  const { $head, empty } = state.selection;
  if (!empty || !isAtEnd($head) || !(text === "`" || text === " ")) {
    return undefined;
  }
  const line = typedLine($head) + text;
  const hint = { revert: snapshotOf(state.tr.insertText(text)) };
  if ($head.parent.type === nodes.code_block) {
    return line.endsWith("\n```") ? withHint(leaveCode(state, 3), hint) : undefined;
  }
  const { type } = $head.node(-1);
  const isRepeated =
    type === nodes.item
      ? $head.index(-2) > 0 &&
        ($head.node(-2).type === nodes.bullet_list ? /^[-*] $/ : /^\d+[.)] $/).test(line)
      : type === nodes.quote && $head.index(-1) > 0 && line === "> ";
  return isRepeated ? withHint(state.tr.delete($head.start(), $head.pos), hint) : undefined;
}

export function codeToParagraphs(state: EditorState): Transaction {
  const { $head } = state.selection;
  const lines = $head.parent.textContent.split("\n");
  const linesBefore = $head.parent.textContent.slice(0, $head.parentOffset).split("\n").length - 1;
  const literal = [marks.literal.create()];
  const paragraphs = lines.map((line) =>
    nodes.paragraph.create(null, line ? schema.text(line, literal) : null),
  );
  const tr = state.tr.replaceWith($head.before(), $head.after(), paragraphs);
  return tr.setSelection(TextSelection.create(tr.doc, $head.pos + linesBefore));
}

export function isInItem($pos: ResolvedPos): boolean {
  return $pos.depth > 1 && $pos.node(-1).type === nodes.item;
}

/** Removes the last characters of the code block at the caret, and continues below it. */
function leaveCode(state: EditorState, count: number): Transaction {
  let tr = state.tr;
  exitCode(state, (exited) => {
    tr = exited;
  });
  return tr.delete(state.selection.head - count, state.selection.head);
}

/** Returns the text of the caret's block, or "" if it starts with something that is no block syntax. */
function typedLine({ parent }: ResolvedPos): string {
  return parent.firstChild?.marks.length ? "" : parent.textContent;
}

/** Returns the unformatted text of the paragraphs before the caret. */
function typedBefore({ doc, selection }: EditorState): string {
  let text = "";
  doc.nodesBetween(0, selection.head, (node, pos) => {
    const isPlain = node.isText && node.marks.length === 0;
    text += node.isTextblock
      ? "\n"
      : isPlain
        ? node.textContent.slice(0, selection.head - pos)
        : "";
    return node.type !== nodes.code_block;
  });
  return text;
}

function isAtEnd({ parent, parentOffset }: ResolvedPos): boolean {
  return parentOffset === parent.content.size;
}

function moveTo(tr: Transaction, pos: number): Transaction {
  return tr.setSelection(Selection.near(tr.doc.resolve(pos))).scrollIntoView();
}
