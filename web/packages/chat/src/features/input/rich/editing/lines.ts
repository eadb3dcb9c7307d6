import type { Node } from "prosemirror-model";
import { type EditorState, TextSelection, type Transaction } from "prosemirror-state";
import { isFormat, nodes, schema } from "../schema";

/** A line of the document with its block syntax. The positions are those of the document. */
export interface Line {
  readonly start: number;
  readonly end: number;
  /** Has one character per position. Formatted text and chips, which are never block syntax, are masked. */
  readonly text: string;
  readonly isManaged: boolean;
  readonly quote: string;
  readonly indent: string;
  /** The list marker without its space, or "". */
  readonly marker: string;
  readonly hasCheckbox: boolean;
  readonly markerAt: number;
  readonly contentAt: number;
}

const CHECKBOX_CHIP = "\uFFFC";
const PREFIX = /^((?: *>(?: |$))*)([ \t]*)(?:([-*]|\d{1,9}[.)]) ((?:\uFFFC|\[[ xX]]) )?)?/;

export function lineAt(doc: Node, pos: number): Line {
  const $pos = doc.resolve(Math.max(1, Math.min(pos, doc.content.size - 1)));
  return describe($pos.parent, $pos.start());
}

export function caretLine({ doc, selection }: EditorState): Line {
  return lineAt(doc, selection.from);
}

/** Returns the line above (-1) or below (1) another one. */
export function lineBeside(doc: Node, { start, end }: Line, side: -1 | 1): Line | undefined {
  const pos = side < 0 ? start - 2 : end + 2;
  return pos > 0 && pos < doc.content.size ? lineAt(doc, pos) : undefined;
}

export function linesBetween(doc: Node, from: number, to: number): Line[] {
  const lines: Line[] = [];
  doc.nodesBetween(from, to, (node, pos) => {
    lines.push(describe(node, pos + 1));
    return false;
  });
  return lines;
}

function describe(node: Node, start: number): Line {
  const masked = (child: Node) =>
    child.attrs["kind"] === "checkbox"
      ? CHECKBOX_CHIP
      : child.text && !child.marks.some(isFormat)
        ? child.text
        : "x".repeat(child.nodeSize);
  const text = node.children.map(masked).join("");
  const [prefix = "", quote = "", indent = "", marker = "", box] = PREFIX.exec(text) ?? [];
  return {
    start,
    end: start + text.length,
    text,
    isManaged: node.attrs["isManaged"],
    quote,
    indent,
    marker,
    hasCheckbox: box !== undefined,
    markerAt: start + quote.length + indent.length,
    contentAt: start + prefix.length,
  };
}

/** Replaces a range with block syntax, which must not take on the formatting beside it. */
export function setSyntax(tr: Transaction, from: number, to: number, syntax: string): Transaction {
  return tr.replaceWith(from, to, syntax === "" ? [] : schema.text(syntax));
}

export function setManaged(tr: Transaction, { start }: Line, isManaged: boolean): Transaction {
  return tr.setNodeAttribute(start - 1, "isManaged", isManaged);
}

/** Creates a line of block syntax. */
export function syntaxLine(syntax: string): Node {
  return nodes.line.create(
    { isManaged: syntax !== "" },
    syntax === "" ? null : schema.text(syntax),
  );
}

/** Replaces the selection with a line break and the syntax that starts the new line. */
export function breakLine(tr: Transaction, syntax = ""): Transaction {
  const active = tr.storedMarks ?? tr.selection.$from.marks();
  const { from } = tr.deleteSelection().selection;
  tr.split(from, 1, [{ type: nodes.line, attrs: { isManaged: syntax !== "" } }]);
  setSyntax(tr, from + 2, from + 2, syntax);
  const continued = active.filter(({ type }) => type.name !== "code");
  return moveTo(tr, from + 2 + syntax.length).ensureMarks(continued);
}

export function moveTo(tr: Transaction, pos: number): Transaction {
  return tr.setSelection(TextSelection.near(tr.doc.resolve(pos))).scrollIntoView();
}
