import type { Command, EditorState, Transaction } from "prosemirror-state";
import { isCodeBlockOpen } from "../../content";
import { backticksFor, rangesOf } from "../source/write";
import {
  breakLine,
  caretLine,
  type Line,
  lineAt,
  lineBeside,
  linesBetween,
  moveTo,
  setSyntax,
  syntaxLine,
} from "./lines";

const OPENING_FENCE = /(`{3,})[ \t]*(?:[\w+#.-]{1,32}[ \t]*)?$/;

/** Returns the fences of the code block at the caret. The end of the closing fence is outside. */
export function codeBlockAt({ doc, selection }: EditorState): readonly [Line, Line] | undefined {
  const block = rangesOf(doc, "codeBlock").find(
    ({ from, to }) => from < selection.from && selection.from < to,
  );
  return block && [lineAt(doc, block.from), lineAt(doc, block.to)];
}

/** Whether the caret is in a code block, or after a fence that is not closed yet. */
export function isInCodeBlock(state: EditorState): boolean {
  const { doc, selection } = state;
  const typed = linesBetween(doc, 0, selection.from).map(({ text, start }) =>
    text.slice(0, selection.from - start),
  );
  return codeBlockAt(state) !== undefined || isCodeBlockOpen(typed.join("\n"));
}

/** After an opening fence, adds the closing one. A fence in a list item moves to a line of its own. */
export const openCodeBlock: Command = (state, dispatch) => {
  const { doc, selection, tr } = state;
  const line = caretLine(state);
  const fence = selection.from === line.end && OPENING_FENCE.exec(line.text);
  const all = linesBetween(doc, 0, doc.content.size).map(({ text }) => text);
  const isUnpaired = all.join("\n").split(/`{3,}/).length % 2 === 0;
  const at = line.start + (fence ? fence.index : 0);
  if (!fence || !isUnpaired || (at > line.contentAt && !line.marker)) {
    return false;
  }
  const prefix = line.quote + (line.marker ? "" : line.indent);
  tr.insert(line.end + 1, [syntaxLine(prefix), syntaxLine(prefix + fence[1])]);
  moveTo(tr, line.end + 2 + prefix.length);
  if (at > line.contentAt) {
    setSyntax(tr.split(at), at + 2, at + 2, prefix);
  } else if (line.marker) {
    setSyntax(tr, line.start, at, prefix);
  }
  dispatch?.(tr);
  return true;
};

/** Starts a line of code. After two empty lines at the end of the block, it leaves the block. */
export const nextCodeLine: Command = (state, dispatch) => {
  if (!isInCodeBlock(state)) {
    return false;
  }
  const [opening, closing] = codeBlockAt(state) ?? [];
  const prefix = opening ? opening.quote + opening.indent : "";
  const line = caretLine(state);
  const above = lineBeside(state.doc, line, -1);
  if (closing?.start === line.end + 2 && line.text === prefix && above?.text === prefix) {
    dispatch?.(breakLine(moveTo(state.tr, closing.end)).delete(above.start - 1, line.end + 1));
  } else {
    dispatch?.(breakLine(state.tr, prefix));
  }
  return true;
};

/** Lets a typed closing fence replace the supplied one. Text that follows it starts a new line. */
export function retypedFence(state: EditorState, key: string): Transaction | undefined {
  const line = caretLine(state);
  const closing = codeBlockAt(state)?.[1];
  if (state.selection.from !== line.end) {
    return undefined;
  }
  if (closing?.isManaged && closing.start === line.end + 2 && closing.text === line.text + key) {
    return moveTo(state.tr, closing.end).delete(line.start - 1, line.end + 1);
  }
  const isAfterFence = !closing && line.isManaged && /^[> ]*`{3,}$/.test(line.text);
  return isAfterFence && key !== "`" && !isInCodeBlock(state)
    ? breakLine(state.tr).insertText(key)
    : undefined;
}

/** Adds fences around the selected lines, or removes those around the caret. */
export const toggleCodeBlock: Command = (state, dispatch) => {
  const { doc, selection, tr } = state;
  const fences = codeBlockAt(state);
  if (fences) {
    for (const { start, end } of fences.toReversed()) {
      tr.delete(start - 1, end + 1);
    }
  } else {
    const [first, last] = [lineAt(doc, selection.from), lineAt(doc, selection.to)];
    const isQuoted = linesBetween(doc, first.start, last.end).every((l) => l.quote === first.quote);
    const ticks = backticksFor(doc.textBetween(first.start, last.end, "\n"), 3);
    const fence = syntaxLine((isQuoted ? first.quote : "") + ticks);
    tr.insert(last.end + 1, fence).insert(first.start - 1, fence);
  }
  dispatch?.(tr.scrollIntoView());
  return true;
};
