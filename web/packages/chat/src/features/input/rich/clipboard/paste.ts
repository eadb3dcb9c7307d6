import { Fragment, type Mark, type Node, Slice } from "prosemirror-model";
import { type EditorState, Selection, type Transaction } from "prosemirror-state";
import { isInTable } from "prosemirror-tables";
import { safeHref } from "../../../../markdown/links";
import type { Names } from "../../names";
import { isInItem } from "../editing/blocks";
import { setLink } from "../editing/links";
import { withHint } from "../markdown/conversion";
import { toDocument } from "../markdown/toDocument";
import { toMarkdown } from "../markdown/toMarkdown";
import { marks, nodes, schema } from "../schema";
import { readClipboard } from "./readClipboard";

/** Returns the transaction for a paste with formatting, or undefined if its text is to be inserted. */
export function pasteFormatted(
  state: EditorState,
  text: string,
  html: string,
  names: Names,
): Transaction | undefined {
  const { $from, $to, empty } = state.selection;
  if (
    $from.parent.type === nodes.code_block ||
    marks.code.isInSet(state.storedMarks ?? $from.marks())
  ) {
    return undefined;
  }
  const href = /^\S+$/.test(text.trim()) && safeHref(text.trim());
  const selected = state.doc.textBetween($from.pos, $to.pos).trim();
  if (href && !empty && $from.sameParent($to) && selected !== "" && !/^\w+:\/\//.test(selected)) {
    const tr = setLink(state, href);
    return tr.setSelection(Selection.near(tr.doc.resolve($to.pos)));
  }
  const content = readClipboard(text, html);
  // The round trip leaves only what a message can express.
  const doc = content && toDocument(toMarkdown(content).reading, names);
  if (!doc || (isInTable(state) && doc.childCount + (doc.firstChild?.isTextblock ? 0 : 1) > 1)) {
    return undefined;
  }
  const isOpen = (node: Node | null) => node?.type === nodes.paragraph;
  // The caret continues below a pasted block, where Enter sends the message.
  const blocks =
    isOpen(doc.lastChild) || isInItem($from)
      ? doc.content
      : doc.content.addToEnd(nodes.paragraph.create());
  const slice = new Slice(
    blocks,
    Number(isOpen(blocks.firstChild)),
    Number(isOpen(blocks.lastChild)),
  );
  return withHint(state.tr.replaceSelection(slice).scrollIntoView(), { isPaste: true });
}

/**
 * Replaces the selection with text of any number of lines.
 *
 * @param isLiteral whether Markdown in the text stays as it is
 */
export function pasteText(state: EditorState, text: string, isLiteral = false): Transaction {
  const { tr } = state;
  const { $from } = state.selection;
  const active: readonly Mark[] = state.storedMarks ?? $from.marks();
  const lineOf = (line: string) =>
    line === ""
      ? []
      : schema.text(line, isLiteral ? marks.literal.create().addToSet(active) : active);
  if ($from.parent.type === nodes.code_block) {
    tr.insertText(text);
  } else {
    const lines = isInTable(state) ? [text.trim().replace(/\s*[\n\t]\s*/g, " ")] : text.split("\n");
    const paragraphs = lines.map((line) => nodes.paragraph.create(null, lineOf(line)));
    tr.replaceSelection(new Slice(Fragment.from(paragraphs), 1, 1));
  }
  return withHint(tr.scrollIntoView(), { isPaste: true });
}

/** Returns the Markdown of copied content. Part of one line or code block has no block syntax. */
export function copiedText({ content, openStart, openEnd }: Slice): string {
  let inner = content;
  for (let depth = 1; depth < Math.min(openStart, openEnd) && inner.childCount === 1; depth++) {
    inner = inner.child(0).content;
  }
  const only = inner.childCount === 1 && openStart > 0 ? inner.child(0) : undefined;
  if (only?.type === nodes.code_block) {
    return only.textContent;
  }
  const blocks = only?.isTextblock ? inner : content;
  // A selection of cells has no table around its rows.
  const wrapped =
    blocks.firstChild?.type === nodes.table_row ? nodes.table.create(null, blocks) : blocks;
  return toMarkdown(nodes.doc.create(null, wrapped)).markdown;
}
