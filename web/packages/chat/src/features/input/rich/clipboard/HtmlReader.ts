import type { Mark, Node } from "prosemirror-model";
import { ESCAPE } from "../../../../markdown/markers";
import { sanitizeText } from "../../../drafts/sanitize";
import { syntaxLine } from "../editing/lines";
import { linesOf, marks, nodes, schema } from "../schema";
import { backticksFor } from "../source/write";
import { declared, WORD_MARKER } from "./cleanHtml";
import { type InlineStyle, scriptOf, styleOf, UNSTYLED } from "./inlineStyle";
import { checkboxOf, labelsOf, wordLabel } from "./listMarkers";
import { codeCellsOf, gridOf, isDataTable } from "./tableGrid";

const BLOCK =
  /^(?:p|div|h[1-6]|[oud]l|li|d[td]|blockquote|pre|table|tr|t[dh]|caption|section|article|header|footer|figure|figcaption|address|summary|hr)$/;

/** Converts HTML to lines of Markdown. Their text has the `literal` mark, and their syntax has none. */
export class HtmlReader {
  readonly lines: Node[] = [];
  /** The formats of each piece of visible text. */
  readonly styles: (readonly Mark[])[] = [];
  /** Whether the lines say more than the plain text would, apart from inline formats. */
  hasStructure = false;

  #pieces: Node[] = [];
  #quote = "";
  /** The indentation that each open list item adds. */
  #indents: string[] = [];
  /** The marker for the next line. */
  #marker = "";
  #isInCell = false;

  constructor(body: HTMLElement) {
    this.#children(body, UNSTYLED);
    this.#endLine();
    while (this.lines.at(-1)?.childCount === 0) {
      this.lines.pop();
    }
  }

  #children(parent: Element, style: InlineStyle): void {
    const labels = parent.matches("ol") ? labelsOf(parent as HTMLElement) : undefined;
    for (const child of parent.childNodes) {
      if (child instanceof HTMLElement) {
        this.#element(child, styleOf(child, style), labels?.get(child));
      } else if (!(child instanceof Comment)) {
        this.#text(child.textContent ?? "", style);
      }
    }
  }

  #element(element: HTMLElement, style: InlineStyle, label = "-"): void {
    const name = element.localName;
    const script = scriptOf(element);
    if (script !== undefined) {
      this.hasStructure = true;
      this.#text(script, style);
    } else if (name === "br") {
      this.#break();
    } else if (!BLOCK.test(name)) {
      this.#children(element, style);
    } else if (this.#isInCell) {
      this.#text(name === "li" ? ` ${label} ` : " ", UNSTYLED);
      this.#children(element, style);
      this.#text(" ", UNSTYLED);
    } else {
      this.#endLine();
      this.#block(element, style, label);
      this.#endLine();
    }
  }

  #block(element: HTMLElement, style: InlineStyle, label: string): void {
    const wordMarker = element.getAttribute(WORD_MARKER);
    const depth = this.#indents.length;
    if (element.matches("pre")) {
      const classes = `${element.className} ${element.firstElementChild?.className}`;
      this.#code(codeIn(element), /\b(?:lang|language)-(\w{1,32})\b/.exec(classes)?.[1]);
    } else if (element instanceof HTMLTableElement) {
      this.#table(element, style);
    } else if (element.matches("blockquote")) {
      const outer = [this.#quote, this.#indents] as const;
      [this.#quote, this.#indents, this.hasStructure] = [`${this.#quote}> `, [], true];
      this.#children(element, style);
      this.#endLine();
      this.#dropBlankLine();
      [this.#quote, this.#indents] = outer;
    } else if (element.matches("li")) {
      this.#item(element, style, label);
      this.#indents.pop();
    } else if (wordMarker !== null) {
      // Word's items are siblings that state their level.
      const level = Number(/level(\d)/.exec(declared(element, "mso-list"))?.[1]);
      this.#indents.length = Math.min(depth, level - 1);
      this.#item(element, style, wordLabel(wordMarker));
      if (!element.nextElementSibling?.hasAttribute(WORD_MARKER)) {
        this.#indents = [];
      }
    } else {
      // Google Docs puts a nested list beside its item.
      const isNested = element.matches(":is(ul, ol) > :is(ul, ol)");
      this.#indents.push(...(isNested ? [element.matches("ol > *") ? "   " : "  "] : []));
      this.#children(element, style);
      this.#endLine();
      this.#indents.length = Math.min(depth, this.#indents.length);
      if (isSpaced(element)) {
        this.#blankLine();
      }
    }
  }

  /** A label that Markdown does not have, such as `3.1` or `(a)`, is text at the start of the line. */
  #item(item: HTMLElement, style: InlineStyle, label: string): void {
    const previous = this.lines.at(-1);
    // Only the number 1 starts a list directly below a paragraph.
    if (/^(?!1\D)\d+[.)]$/.test(label) && previous && !previous.attrs["isManaged"]) {
      this.#blankLine();
    }
    this.hasStructure = true;
    this.#marker = `${this.#indents.join("")}${label} ${checkboxOf(item)}`;
    this.#indents.push(" ".repeat(label.length + 1));
    this.#children(item, style);
    this.#endLine();
    this.#marker = "";
  }

  #code(code: string, language = ""): void {
    if (code.trim() !== "") {
      this.styles.push([marks.code.create()]);
      this.lines.push(...codeBlock(code, language, this.#quote));
    }
  }

  #table(table: HTMLTableElement, style: InlineStyle): void {
    const cellStyle = (cell: HTMLElement) =>
      styleOf(cell, styleOf(cell.parentElement ?? cell, style));
    const isCode = (cell: HTMLElement) =>
      marks.code.isInSet(cellStyle(cell).marks) ||
      /\b(?:code|line)\b/.test(cell.className) ||
      cell.querySelector("pre, code")?.textContent === cell.textContent;
    const code = codeCellsOf(table);
    if (code?.some(isCode) && code.every((cell) => isCode(cell) || !cell.textContent.trim())) {
      this.hasStructure = true; // The plain text has the line numbers.
      this.#code(code.map(codeIn).join("\n"));
      return;
    }
    if (!isDataTable(table)) {
      this.#children(table, style);
      return;
    }
    if (table.caption) {
      this.#element(table.caption, style);
    }
    const rows = gridOf(table).map((cells) =>
      cells.map((cell) => (cell ? this.#cell(cell, cellStyle(cell)) : [])),
    );
    const delimiters = rows[0]?.map((_, column) => {
      const texts = rows
        .slice(1)
        .flatMap((cells) => cells[column]?.map(({ text }) => text).join("") || []);
      const isNumeric =
        texts.length > 0 && texts.every((text) => /\d/.test(text) && !/\p{L}/u.test(text));
      return [schema.text(isNumeric ? "--:" : "---")];
    });
    this.hasStructure = true;
    this.#blankLine();
    for (const cells of [...rows.slice(0, 1), delimiters ?? [], ...rows.slice(1)]) {
      const content = cells.flatMap((cell) => [schema.text(" "), ...cell, schema.text(" |")]);
      this.lines.push(nodes.line.create(null, [schema.text(`${this.#quote}|`), ...content]));
    }
    this.#blankLine();
  }

  #cell(cell: HTMLElement, style: InlineStyle): Node[] {
    this.#isInCell = true;
    this.#children(cell, style);
    this.#isInCell = false;
    return this.#takePieces().map((piece) =>
      marks.code.isInSet(piece.marks)
        ? piece
        : schema.text(withEscapedPipes(piece.textContent), piece.marks),
    );
  }

  #text(data: string, style: InlineStyle): void {
    const keepsSpaces = style.keepsSpaces && !this.#isInCell;
    const lines = sanitizeText(keepsSpaces ? data : data.replace(/[ \t\r\n]+/g, " ")).split("\n");
    for (const [index, line] of lines.entries()) {
      if (index > 0) {
        this.#break();
      }
      const last = this.#pieces.at(-1);
      const isCollapsed = !keepsSpaces && (last?.text?.endsWith(" ") ?? true);
      const text = (isCollapsed ? line.replace(/^ /, "") : line).replaceAll("\u00a0", " ");
      if (last && joinsRevision(last, text, style)) {
        this.#pieces.push(schema.text(" "));
      }
      if (text !== "") {
        this.#pieces.push(schema.text(text, [...style.marks, marks.literal.create()]));
      }
      if (text.trim() !== "") {
        this.styles.push(style.marks);
      }
    }
  }

  #break(): void {
    if (this.#isInCell) {
      this.#text(" ", UNSTYLED);
    } else {
      this.#pieces.length > 0 ? this.#endLine() : this.#blankLine();
    }
  }

  #takePieces(): Node[] {
    const pieces = this.#pieces;
    this.#pieces = [];
    const end = pieces.findLastIndex(({ textContent }) => textContent.trim() !== "");
    const last = pieces[end];
    return last ? [...pieces.slice(0, end), last.cut(0, last.textContent.trimEnd().length)] : [];
  }

  #endLine(): void {
    const isBlank = this.#pieces.length > 0;
    const content = this.#takePieces();
    if (content.length > 0) {
      const syntax = syntaxLine(this.#quote + (this.#marker || this.#indents.join("")));
      this.lines.push(syntax.type.create(syntax.attrs, [...syntax.children, ...content]));
      this.#marker = "";
    } else if (isBlank) {
      this.#blankLine();
    }
  }

  #blankLine(): void {
    this.#dropBlankLine();
    if (this.lines.length > 0 && this.#indents.length === 0) {
      const isQuoted = this.lines.at(-1)?.textContent.startsWith(this.#quote);
      this.lines.push(syntaxLine(isQuoted ? this.#quote.trimEnd() : ""));
    }
  }

  #dropBlankLine(): void {
    if (this.lines.at(-1)?.textContent === this.#quote.trimEnd()) {
      this.lines.pop();
    }
  }
}

/** Returns the lines of a code block. */
export function codeBlock(code: string, language = "", quote = ""): Node[] {
  const fence = quote + backticksFor(code, 3);
  const quoted = code.replace(/^/gm, quote);
  return [syntaxLine(fence + language), ...linesOf(quoted), syntaxLine(fence)];
}

/** A backslash of the text must not escape the one that is added. */
function withEscapedPipes(text: string): string {
  return text.replace(/\\(?=\\*\|)/g, `${ESCAPE}\\`).replaceAll("|", "\\|");
}

/** Returns the text of preformatted HTML, whose lines may be elements. */
function codeIn(element: HTMLElement): string {
  for (const br of element.querySelectorAll("br")) {
    br.replaceWith("\n");
  }
  for (const line of element.querySelectorAll("div + div")) {
    line.before(line.previousElementSibling?.textContent.endsWith("\n") ? "" : "\n");
  }
  return sanitizeText(element.textContent).replaceAll("\u00a0", " ").replace(/\n$/, "");
}

/** Whether an empty line follows. In word processors, a paragraph is only a line. */
function isSpaced(block: HTMLElement): boolean {
  return (
    block.matches("p:not([class^=Mso], li *)") &&
    !/^0[a-z]*$/.test(declared(block, "margin-bottom") || declared(block, "margin"))
  );
}

/** Whether deleted text and its replacement would read as one word or number where formatting is lost. */
function joinsRevision(last: Node, text: string, style: InlineStyle): boolean {
  const pair = `${last.text?.at(-1)}${text.charAt(0)}`;
  return (
    !marks.strike.isInSet(last.marks) !== !marks.strike.isInSet(style.marks) &&
    (style.isInserted ? /^[\w$€£¥%]{2}$/ : /^\d\d$/).test(pair)
  );
}
