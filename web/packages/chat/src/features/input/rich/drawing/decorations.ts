import type { Node } from "prosemirror-model";
import { Decoration, type DecorationAttrs, DecorationSet } from "prosemirror-view";
import { safeHref } from "../../../../markdown/links";
import type { Range } from "../../../../markdown/tree";
import { nodes, TAGS } from "../schema";
import { inDocument, type Source, visibility, write } from "../source/write";

/** Draws what the parser finds in the Markdown of a document. `rich-text.css` has the styles. */
export function decorationsOf(doc: Node): DecorationSet {
  const source = write(doc);
  const isShown = visibility(source);
  return DecorationSet.create(doc, [
    ...inlineDecorations(doc, source, isShown),
    ...lineDecorations(source, isShown),
  ]);
}

function inlineDecorations(doc: Node, source: Source, isShown: readonly boolean[]): Decoration[] {
  const { text, parsed } = source;
  const decorations: Decoration[] = [];
  const isDrawn = [...isShown];
  const draw = (range: Range, attributes: DecorationAttrs) => {
    const { from, to } = inDocument(source, range);
    const isSyntax = !attributes.nodeName;
    isDrawn.fill(true, range.from, isSyntax ? range.to : range.from);
    // The syntax of a channel link or a checkbox is inside its chip.
    if (from < to && !(isSyntax && doc.nodeAt(from)?.type === nodes.chip)) {
      decorations.push(Decoration.inline(from, to, attributes));
    }
  };
  const link = (address: string) => {
    const href = safeHref(address) ?? "";
    return { nodeName: TAGS.link, href, title: href };
  };
  for (const { kind, open, close } of parsed.marks) {
    const content = { from: open.to, to: close.from };
    if (kind === "link") {
      draw(content, link(text.slice(close.from + "](".length, close.to - 1)));
    } else if (kind !== "codeBlock") {
      draw(content, { nodeName: TAGS[kind], spellcheck: kind === "code" ? "false" : undefined });
    }
    for (const delimiter of kind === "codeBlock" ? [] : [open, close]) {
      draw(delimiter, { "data-syntax": "inline" });
    }
  }
  for (const { kind, from, to } of parsed.parts) {
    if (kind === "address") {
      draw({ from, to }, { ...link(text.slice(from, to)), spellcheck: "false" });
    } else if (kind === "marker") {
      draw({ from, to }, { "data-marker": text.slice(from, to).trim() });
    }
  }
  // All other characters that recipients do not see: fences, quote markers, pipes and backslashes.
  for (let from = isDrawn.indexOf(false); from >= 0; from = isDrawn.indexOf(false, from)) {
    const to = isDrawn.indexOf(true, from);
    draw({ from, to: to < 0 ? text.length : to }, { "data-syntax": "block" });
  }
  return decorations;
}

function lineDecorations(source: Source, isShown: readonly boolean[]): Decoration[] {
  const { text, parsed } = source;
  const blocks = parsed.marks.flatMap(({ kind, open, close }) =>
    kind === "codeBlock" ? { kind, from: open.from, to: close.to } : [],
  );
  const waiting = [...blocks, ...parsed.parts].sort((a, b) => b.from - a.from);
  let around: typeof waiting = [];
  return [...text.matchAll(/(?<![^\n])[^\n]*/g)].flatMap(({ index: from, 0: line }) => {
    const to = from + line.length;
    around.push(...waiting.splice(waiting.findLastIndex((part) => part.from > to) + 1));
    around = around.filter((part) => from < part.to);
    const all = (kind: string) => around.filter((part) => part.kind === kind);
    const [[code], [table], items] = [all("codeBlock"), all("table"), all("item")];
    const isSyntax = !isShown.slice(from, to + 1).includes(true);
    const kindOfLine = () => {
      if (code) {
        return from <= code.from ? "code-start" : to >= code.to ? "code-end" : "code";
      }
      if (table) {
        return from <= table.from ? "header" : isSyntax && line.includes("-") ? "delimiter" : "row";
      }
      return all("marker")[0] ? "item" : isSyntax && text !== "" ? "gap" : undefined;
    };
    const attributes = {
      "data-line": kindOfLine(),
      "data-heading": all("heading")[0] && String(line.search(/[^#]/)),
      "data-quote": all("quote")[0] && "",
      "data-level": items[1] ? "nested" : items[0] && "top",
      spellcheck: code && "false",
    };
    const range = inDocument(source, { from, to });
    const isPlain = Object.values(attributes).every((value) => value === undefined);
    return isPlain ? [] : Decoration.node(range.from - 1, range.to + 1, attributes);
  });
}
