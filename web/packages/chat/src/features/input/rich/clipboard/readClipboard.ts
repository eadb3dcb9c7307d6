import type { Node } from "prosemirror-model";
import { Transform } from "prosemirror-transform";
import { ESCAPE, withoutMarkers } from "../../../../markdown/markers";
import { tokenize } from "../../../../markdown/tokenize";
import { linesOf, marks, nodes, schema } from "../schema";
import { open } from "../source/open";
import { inDocument, visibility, write } from "../source/write";
import { cleanHtml } from "./cleanHtml";
import { codeBlock, HtmlReader } from "./HtmlReader";

/**
 * Returns the lines for a clipboard with formatting or code. Returns undefined if its plain text is as good:
 * there is no formatting, or all text has the same.
 *
 * @throws TooComplex
 */
export function readClipboard(text: string, html: string): readonly Node[] | undefined {
  // Some browsers copy their address as a link with the page's title.
  if (html === "" || /^\w+:\/\/\S+\s*$/.test(text)) {
    return undefined;
  }
  const body = cleanHtml(html);
  const source = body.querySelector("[data-as-typed]")?.getAttribute("data-as-typed");
  if (typeof source === "string") {
    return withoutMarkers(source) === text ? open(source).children : undefined;
  }
  const { lines, styles, hasStructure } = new HtmlReader(body);
  if (!hasStructure && styles.length > 0 && styles.every((style) => marks.code.isInSet(style))) {
    return text.trim() === "" ? lines : codeOf(text);
  }
  const names = new Set(styles.map((style) => style.map(({ type }) => type.name).join()));
  const isFormatted = hasStructure || names.size > 1 || /link|strike/.test([...names].join());
  return isFormatted && lines.length > 0 ? escaped(nodes.doc.create(null, lines)) : undefined;
}

/** Returns a text as inline code, or as a code block if it has several lines. */
export function codeOf(text: string): readonly Node[] {
  const code = text.replace(/\n$/, "");
  return code.includes("\n") ? codeBlock(code) : linesOf(code, [marks.code.create()]);
}

/** Escaping one character can turn another into syntax. */
const MAX_PASSES = 4;

/** Escapes each character of literal text that the parser would hide. */
function escaped(doc: Node): readonly Node[] {
  const tr = new Transform(doc);
  for (let pass = 0, steps = -1; pass < MAX_PASSES && steps < tr.steps.length; pass++) {
    steps = tr.steps.length;
    const source = write(tr.doc);
    const isShown = visibility(source);
    const addresses = tokenize(source.text).filter(({ kind }) => kind === "address");
    for (const { index } of [
      ...source.text.matchAll(/(?<!\u2063)(?:[*_~`[>]|\\(?!\|))/g),
    ].reverse()) {
      const { from, to } = inDocument(source, { from: index, to: index + 1 });
      const active = isShown[index] || from === to ? [] : (tr.doc.nodeAt(from)?.marks ?? []);
      if (
        marks.literal.isInSet(active) &&
        !addresses.some((url) => url.from < index && index < url.to)
      ) {
        tr.insert(from, schema.text(ESCAPE, active));
      }
    }
  }
  return tr.removeMark(0, tr.doc.content.size, marks.literal).doc.children;
}
