import { DOMParser, type Node } from "prosemirror-model";
import { Transform } from "prosemirror-transform";
import { sanitizeText } from "../../../drafts/sanitize";
import { isBlank } from "../markdown/toMarkdown";
import { marks, nodes, schema } from "../schema";
import { cleanHtml, LINE_BREAK } from "./cleanHtml";

const MONOSPACE = /mono(?:space|\b)|courier|consolas|menlo|monaco/i;

const parser = DOMParser.fromSchema(schema);

/**
 * Returns the formatted content of a clipboard. Returns undefined if its plain text is as good: there
 * is no formatting, all text has the same, or it comes from a message or a code editor.
 *
 * @param html empty, or accepted by `isParsable`
 */
export function readClipboard(text: string, html: string): Node | undefined {
  // Some browsers copy their address as a link with the page's title.
  if (html.includes(" data-as-typed") || /^\w+:\/\/\S+\s*$/.test(text)) {
    return undefined;
  }
  const doc = html === "" ? tableOf(text) : fromHtml(html);
  return doc && hasFormatting(doc) ? tidied(doc) : undefined;
}

function fromHtml(html: string): Node {
  const body = cleanHtml(html);
  for (const element of body.querySelectorAll<HTMLElement>(
    "[data-css]:not(pre, pre *, td, th), font[face]",
  )) {
    if (MONOSPACE.test(element.getAttribute("face") ?? element.style.fontFamily)) {
      const code = body.ownerDocument.createElement("code");
      code.append(...element.childNodes);
      element.append(code);
    }
  }
  return parser.parse(body);
}

function hasFormatting(doc: Node): boolean {
  const styles = new Set<string>();
  let hasBlocks = false;
  let hasProse = false;
  doc.descendants((node, _, parent) => {
    hasBlocks ||= node.isBlock && node.type !== nodes.paragraph;
    if (node.isText && node.textContent.replaceAll(LINE_BREAK, "").trim() !== "") {
      styles.add(node.marks.map(({ type }) => type.name).join());
      hasProse ||= parent?.type !== nodes.code_block && !marks.code.isInSet(node.marks);
    }
  });
  const has = (name: string) => [...styles].some((style) => style.includes(name));
  return has("link") || (hasProse && (hasBlocks || styles.size > 1 || has("strike")));
}

/** Splits lines, removes repeated blank lines, aligns numbers and keeps all text from becoming syntax. */
function tidied(doc: Node): Node {
  const tr = new Transform(doc);
  const edits: (() => unknown)[] = [];
  doc.descendants((node, pos) => {
    if (node.type === nodes.table) {
      alignNumbers(tr, node, pos + 1);
    }
    const isCode = doc.resolve(pos).parent.type === nodes.code_block;
    for (const { index, 0: found } of node.text?.matchAll(
      /[\0\n\v\f\x85\u00a0\u2028\u2029\uFDD2]/g,
    ) ?? []) {
      const at = pos + index;
      const replacement = found === "\u00a0" ? " " : sanitizeText(found.replace(LINE_BREAK, "\n"));
      const $end = doc.resolve(at + 1);
      const splits = replacement === "\n" && !isCode;
      const isInCell = $end.depth > 1 && $end.node(-1).type === nodes.table_cell;
      edits.push(() => {
        const text = splits ? (isInCell ? " " : "") : replacement;
        tr.replaceWith(at, at + 1, text ? schema.text(text, node.marks) : []);
        return splits && !isInCell && $end.parentOffset < $end.parent.content.size && tr.split(at);
      });
    }
  });
  for (const edit of edits.reverse()) {
    edit();
  }
  const { children } = tr.addMark(0, tr.doc.content.size, marks.literal.create()).doc;
  const blocks = children.filter(
    (node, i) => !isBlank(node) || (i > 0 && !isBlank(children[i - 1] as Node)),
  );
  return nodes.doc.createAndFill(null, blocks) ?? doc;
}

function alignNumbers(tr: Transform, table: Node, start: number): void {
  const body = table.children.slice(1);
  table.firstChild?.forEach((_, offset, column) => {
    const texts = body
      .map((row) => row.maybeChild(column)?.textContent.trim() ?? "")
      .filter(Boolean);
    if (texts.length > 0 && texts.every((text) => /\d/.test(text) && !/\p{L}/u.test(text))) {
      tr.setNodeAttribute(start + 1 + offset, "align", "right");
    }
  });
}

/**
 * Reads the cells of a spreadsheet that offers no HTML. It separates them with tabs, and quotes those
 * that contain line breaks, tabs or quotes.
 */
function tableOf(text: string): Node | undefined {
  const rows: string[][] = [[]];
  const cells = text
    .replace(/\n$/, "")
    .matchAll(/(?:"((?:[^"]|"")*)"(?=[\t\n]|$)|([^\t\n]*))(\t|\n|$)/g);
  for (const [, quoted, plain = "", end] of cells) {
    rows.at(-1)?.push((quoted?.replaceAll('""', '"') ?? plain).trim());
    if (end === "") {
      break;
    } else if (end === "\n") {
      rows.push([]);
    }
  }
  const width = rows[0]?.length ?? 0;
  // Indented code has an empty first column.
  if (
    rows.length < 2 ||
    width < 2 ||
    rows.some(({ length }) => length !== width) ||
    rows.every(([first]) => !first)
  ) {
    return undefined;
  }
  const cellOf = (cell: string) =>
    nodes.table_cell.create(null, nodes.paragraph.create(null, cell ? schema.text(cell) : null));
  const table = nodes.table.create(
    null,
    rows.map((row) => nodes.table_row.create(null, row.map(cellOf))),
  );
  return nodes.doc.create(null, table);
}
