import type { Node } from "prosemirror-model";
import { Transform } from "prosemirror-transform";
import { ITEM } from "../../../../markdown/markers";
import type { Marks } from "../../../../markdown/tree";
import { linesBetween } from "../editing/lines";
import { linesOf, marks, nodes } from "../schema";
import { inDocument, rangesOf, type Source, write } from "./write";

/**
 * Returns the document for a stored text. Its formatting becomes marks, so that it stays on its words
 * during an edit. A line keeps its delimiters as text unless writing them again gives the same characters.
 */
export function open(markdown: string, isNote = false): Node {
  const text = markdown.replace(/\r\n?/g, "\n");
  const typed = nodes.doc.create({ isNote }, linesOf(text));
  const source = write(typed);
  const tr = new Transform(typed);
  for (const { from, to } of [...rangesOf(typed, "marker"), ...rangesOf(typed, "quote")]) {
    for (const { start } of linesBetween(typed, from, to)) {
      tr.setNodeAttribute(start - 1, "isManaged", true);
    }
  }
  // Underscores are often part of a name, so they stay text.
  const pairs = source.parsed.marks.filter(({ open }) => text[open.from] !== "_");
  absorb(tr, source, pairs);
  for (const { index } of text.matchAll(new RegExp(`(?<=[ \\t])${ITEM}`, "g"))) {
    const { from, to } = inDocument(source, { from: index, to: index + 1 });
    tr.delete(tr.mapping.map(from), tr.mapping.map(to));
  }
  const expected = text.split("\n");
  const lines = write(tr.doc)
    .text.split("\n")
    .map((line, index) => (line === expected[index] ? tr.doc : typed).child(index));
  const doc = nodes.doc.create({ isNote }, lines);
  return write(doc).text === text ? doc : typed;
}

/** Replaces typed delimiters with marks. The transform must not have moved any text yet. */
export function absorb(tr: Transform, source: Source, pairs: readonly Marks[]): void {
  const { text } = source;
  const delimiters = pairs.flatMap(({ kind, open, close }) => {
    const isChannel = kind === "link" && text[open.to] === "#";
    if (kind === "codeBlock" || isChannel || text.slice(open.from, close.to).includes("\n")) {
      return [];
    }
    const content = inDocument(source, { from: open.to, to: close.from });
    const href = text.slice(close.from + "](".length, close.to - 1);
    tr.addMark(content.from, content.to, marks[kind].create({ href }));
    return [inDocument(source, open), inDocument(source, close)];
  });
  for (const { from, to } of delimiters.sort((a, b) => b.from - a.from)) {
    tr.delete(from, to);
  }
}
