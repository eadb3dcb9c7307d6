import type { Node } from "prosemirror-model";
import { Selection, TextSelection, type Transaction } from "prosemirror-state";
import { isList, markersOf, marks, nodes } from "../schema";
import { isBlank } from "./toMarkdown";

/** A paragraph or code block that recipients see. */
interface Line {
  readonly node: Node;
  /** The position of its content. */
  readonly start: number;
  /** Describes the quotes, list items and table cell around it. */
  readonly path: string;
}

/** One UTF-16 code unit or one chip. */
interface Glyph {
  readonly text: string;
  readonly format: string;
  readonly offset: number;
}

/**
 * Changes a transaction's document until it looks like the target, which is what its recipients
 * would see. Blank lines and empty items stay, unless the structure of the blocks differs.
 *
 * @param leavesBlock whether a caret at the end moves below a block that appears there
 */
export function reconcile(tr: Transaction, target: Node, leavesBlock = false): void {
  const shown = linesOf(tr.doc);
  const wanted = linesOf(target);
  if (shown.length !== wanted.length || shown.some(({ path }, i) => path !== wanted[i]?.path)) {
    replaceBlocks(tr, shown, target, leavesBlock);
    return;
  }
  for (const [index, line] of [...shown.entries()].reverse()) {
    const { node } = wanted[index] as Line;
    if (!line.node.content.eq(node.content)) {
      replaceInline(tr, line, node);
    }
  }
}

/** Replaces only the part of the document that differs from another. Returns that part's new range. */
export function replaceDifference(tr: Transaction, target: Node): { from: number; to: number } {
  const from = tr.doc.content.findDiffStart(target.content);
  const end = tr.doc.content.findDiffEnd(target.content);
  if (from === null || end === null) {
    return { from: 0, to: 0 };
  }
  const overlap = Math.max(0, from - Math.min(end.a, end.b));
  tr.replace(from, end.a + overlap, target.slice(from, end.b + overlap));
  if (!tr.doc.eq(target)) {
    // The changed range had different depths at its ends.
    tr.replaceWith(0, tr.doc.content.size, target.content);
  }
  return { from, to: end.b + overlap };
}

function linesOf(parent: Node, start = 0, path = "", found: Line[] = []): Line[] {
  const markers = isList(parent) ? markersOf(parent) : [];
  parent.forEach((node, offset, index) => {
    const { language, checked, align } = node.attrs;
    const place =
      parent.type === nodes.item
        ? index === 0
        : parent.type === nodes.table || parent.type === nodes.table_row
          ? index
          : markers[index];
    const own = `${path}/${[node.type.name, place, language, checked, align].join()}`;
    if (!node.isTextblock) {
      linesOf(node, start + offset + 1, own, found);
    } else if (!isBlank(node)) {
      found.push({ node, start: start + offset + 1, path: own });
    }
  });
  return found;
}

function replaceInline(tr: Transaction, { node, start }: Line, target: Node): void {
  const [shown, wanted] = [glyphsOf(node), glyphsOf(target)];
  const caret = tr.selection.head - start;
  // Emphasis cannot end with a comma, but the next word may still follow it.
  const lastLetter = shown.findLast(
    ({ text, offset }) => offset < caret && /[\p{L}\p{N}]/u.test(text),
  );
  const isSame = (a: Glyph | undefined, b: Glyph | undefined) =>
    a !== undefined &&
    a.text === b?.text &&
    (a.format === b.format ||
      (isSpace(a) && isSpace(b)) ||
      (a.offset > (lastLetter?.offset ?? -1) && a.offset < caret && a.format.includes(b.format)));
  let head = 0;
  let tail = 0;
  while (isSame(shown[head], wanted[head])) {
    head++;
  }
  const shorter = Math.min(shown.length, wanted.length);
  while (head + tail < shorter && isSame(shown.at(-1 - tail), wanted.at(-1 - tail))) {
    tail++;
  }
  if (head === shown.length && head === wanted.length) {
    return;
  }
  const rangeIn = (glyphs: readonly Glyph[]) => {
    const from = (glyphs[0]?.offset ?? 0) + head;
    return [from, from + glyphs.length - head - tail] as const;
  };
  const [from, to] = rangeIn(shown);
  tr.replaceWith(start + from, start + to, target.content.cut(...rangeIn(wanted)));
  if (from < caret && caret - from < to - caret) {
    tr.setSelection(TextSelection.create(tr.doc, start + from)); // after an opening delimiter
  }
}

/** Emphasis does not show on a space, but code does. */
function isSpace({ text, format }: Glyph): boolean {
  return text.trim() === "" && !format.includes("code;");
}

/** Omits the whitespace around a line, which the parser drops in some places. */
function glyphsOf(line: Node): readonly Glyph[] {
  const glyphs: Glyph[] = [];
  line.forEach((node, offset) => {
    const visible = marks.literal.removeFromSet(node.marks);
    const format = visible.map(({ type, attrs }) => `${type.name}${attrs["href"] ?? ""};`).join("");
    for (const text of node.isText ? node.textContent.split("") : [JSON.stringify(node.attrs)]) {
      glyphs.push({ text, format, offset: offset++ });
    }
  });
  const isVisible = (glyph: Glyph) => line.type === nodes.code_block || !isSpace(glyph);
  return glyphs.slice(glyphs.findIndex(isVisible), glyphs.findLastIndex(isVisible) + 1);
}

/** Syntax disappears before the caret, so the caret keeps its distance from the end. */
function replaceBlocks(
  tr: Transaction,
  shown: readonly Line[],
  target: Node,
  leavesBlock: boolean,
): void {
  const { $head } = tr.selection;
  const linesAfter = shown.filter(({ start }) => start > $head.pos).length;
  const fromEnd = $head.parent.content.size - $head.parentOffset;
  const isOwnLine = !isBlank($head.parent) && !/^\s*`{3,}\s*$/.test($head.parent.textContent);
  const isAtEnd = linesAfter === 0 && fromEnd === 0;
  const endsInBlock = target.lastChild?.type !== nodes.paragraph;
  if (isAtEnd && (isBlank($head.parent) || (endsInBlock && (leavesBlock || !isOwnLine)))) {
    replaceDifference(tr, target.copy(target.content.addToEnd(nodes.paragraph.create())));
    tr.setSelection(Selection.atEnd(tr.doc));
    return;
  }
  replaceDifference(tr, target);
  const line = linesOf(target).at(-1 - linesAfter);
  const pos = line ? line.start + Math.max(0, line.node.content.size - fromEnd) : 0;
  tr.setSelection(Selection.near(tr.doc.resolve(pos)));
}
