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
  const structures = parsed.parts.filter(({ kind }) => kind !== "cell" && kind !== "address");
  const codeBlocks = parsed.marks.filter(({ kind }) => kind === "codeBlock");
  let end = -1;
  return text.split("\n").flatMap((line) => {
    const from = end + 1;
    const to = from + line.length;
    end = to;
    const around = structures.filter((part) => part.from <= to && from < part.to);
    const count = (kind: string) => around.filter((part) => part.kind === kind).length;
    const code = codeBlocks.find(({ open, close }) => open.from <= to && from < close.to);
    const isSyntax = !isShown.slice(from, to + 1).includes(true);
    const kindOfLine = () => {
      if (code) {
        return from <= code.open.from ? "code-start" : to >= code.close.to ? "code-end" : "code";
      }
      if (count("table") > 0) {
        const isHeader = around.some((part) => part.kind === "table" && part.from >= from);
        return isHeader ? "header" : isSyntax && line.includes("-") ? "delimiter" : "row";
      }
      return count("marker") > 0 ? "item" : isSyntax && text !== "" ? "gap" : undefined;
    };
    const kind = kindOfLine();
    if (!kind && around.length === 0) {
      return [];
    }
    const range = inDocument(source, { from, to });
    return Decoration.node(range.from - 1, range.to + 1, {
      "data-line": kind,
      "data-quote": count("quote") > 0 ? "" : undefined,
      "data-level": count("item") > 1 ? "nested" : count("item") > 0 ? "top" : undefined,
      spellcheck: code && "false",
    });
  });
}
