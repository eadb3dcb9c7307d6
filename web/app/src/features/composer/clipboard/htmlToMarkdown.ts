import { tableOf } from "../paste";
import { fenceFor, markdownOfRuns, type Run } from "./runs";
import { css, isHidden, parseHtml, type Style, styleOf } from "./styles";

const BLOCK =
  /^(p|div|h\d|[uod]l|d[td]|t[rdh]|hr|section|article|header|footer|aside|figure|figcaption|caption|summary|address)$/;
const INDENT = "    ";

/**
 * Converts clipboard HTML to the Markdown of messages. Returns undefined if the plain text is as
 * good: there is no formatting, all text has the same, or it comes from a message or a code editor.
 * General converters do not fit, because their backslash escapes and headings would stay visible.
 */
export function htmlToMarkdown(html: string): string | undefined {
  const body = parseHtml(html);
  if (body.querySelector("[data-as-typed]")) {
    return undefined;
  }
  const found: Found = { runs: [], hasBlocks: false };
  const markdown = new Writer(found).contentOf(body, {});
  const runs = found.runs.filter(({ text }) => text.trim() !== "");
  const styles = new Set(
    runs.map((run) => [run.strong, run.emphasis, run.strike, run.code].map(Boolean).join()),
  );
  const hasLinks = runs.some(({ href }) => href) && markdown.includes("](");
  const isFormatted = found.hasBlocks || styles.size > 1 || runs.some(({ strike }) => strike);
  return hasLinks || (isFormatted && !runs.every(({ code }) => code)) ? markdown : undefined;
}

/** What the writers of one document have seen. */
interface Found {
  readonly runs: Run[];
  hasBlocks: boolean;
}

/** Writes the lines of one container: the document, a quote, a list item or a table cell. */
class Writer {
  readonly #found: Found;
  readonly #lines: string[] = [];
  #runs: Run[] = [];
  /** The level of the first list item, because a selection can start in a nested list. */
  #firstLevel: number | undefined;

  constructor(found: Found) {
    this.#found = found;
  }

  contentOf(element: Element, style: Style): string {
    this.#children(element, style);
    this.#endLine();
    return this.#lines.join("\n").replace(/^\n+/, "").trimEnd();
  }

  #children(element: Element, style: Style): void {
    for (const node of element.childNodes) {
      if (node instanceof Text) {
        this.#text(node.data, style);
      } else if (node instanceof Element && !isHidden(node)) {
        this.#element(node, styleOf(node, style));
      }
    }
  }

  #element(element: Element, style: Style): void {
    const tag = element.localName;
    if (tag === "br") {
      this.#break();
    } else if (tag === "img") {
      // Many sites draw emoji as images.
      this.#text(/^(?:\P{L}+|:\S+:)$/u.exec(element.getAttribute("alt") ?? "")?.[0] ?? "", style);
    } else if (tag === "pre") {
      this.#code(element);
    } else if (tag === "blockquote") {
      this.#block(this.#nested(element, style).replace(/^/gm, "> "));
    } else if (tag === "li" || /level\d/.test(css(element, "mso-list"))) {
      this.#item(element, style);
    } else if (element instanceof HTMLTableElement && isDataTable(element)) {
      this.#block(
        tableOf(
          [...element.rows].map((row) => [...row.cells].map((cell) => this.#nested(cell, style))),
        ),
      );
      this.#break();
    } else if (BLOCK.test(tag)) {
      this.#endLine();
      this.#children(element, style);
      this.#endLine();
      if (isSpaced(element)) {
        this.#break();
      }
    } else {
      this.#children(element, style);
    }
  }

  #text(data: string, style: Style): void {
    const lines = style.keepsLines ? data.split("\n") : [data.replace(/[ \t\n]+/g, " ")];
    for (const [index, line] of lines.entries()) {
      if (index > 0) {
        this.#break();
      }
      const followsSpace = !style.keepsLines && (this.#runs.at(-1)?.text ?? " ").endsWith(" ");
      const text = (followsSpace ? line.replace(/^ /, "") : line).replaceAll("\u00a0", " ");
      if (text !== "") {
        this.#runs.push({ ...style, text });
      }
    }
  }

  #code(pre: Element): void {
    for (const end of pre.querySelectorAll("br, div + div")) {
      end.before("\n");
    }
    const text = pre.textContent.replaceAll("\u00a0", " ").trimEnd();
    const language = /\b(?:lang|language)-(\w+)/.exec(
      `${pre.className} ${pre.firstElementChild?.className}`,
    );
    const fence = fenceFor(text, 3);
    if (text !== "") {
      this.#found.runs.push({ text, code: true });
      this.#block(`${fence}${language?.[1] ?? ""}\n${text}\n${fence}`);
    }
  }

  #item(item: Element, style: Style): void {
    const level = levelOf(item);
    this.#firstLevel = Math.min(level, this.#firstLevel ?? level);
    const content = this.#nested(item, style).replaceAll("\n", `\n${INDENT}`);
    if (content !== "") {
      this.#block(
        `${markerOf(item)} ${content}`.replace(/^/gm, INDENT.repeat(level - this.#firstLevel)),
      );
    }
  }

  #nested(element: Element, style: Style): string {
    return new Writer(this.#found).contentOf(element, style);
  }

  #block(markdown: string): void {
    this.#endLine();
    this.#found.hasBlocks = true;
    this.#lines.push(markdown);
  }

  #endLine(): void {
    if (this.#runs.length > 0) {
      this.#break();
    }
  }

  /** Ends the line, even if it is empty. Consecutive empty lines become one. */
  #break(): void {
    const line = markdownOfRuns(this.#runs).trimEnd();
    if (line !== "" || this.#lines.at(-1) !== "") {
      this.#lines.push(line);
    }
    this.#found.runs.push(...this.#runs);
    this.#runs = [];
  }
}

/** Whether an empty line follows. In word processors, a paragraph is only a line. */
function isSpaced(element: Element): boolean {
  return (
    element.matches("p:not([class^=Mso])") &&
    !element.closest("li") &&
    !/^0[a-z]*$/.test(css(element, "margin-bottom") || css(element, "margin"))
  );
}

/** Email uses tables for layout too. */
function isDataTable(table: HTMLTableElement): boolean {
  return (
    table.rows.length > 1 &&
    (table.rows[0]?.cells.length ?? 0) > 1 &&
    table.getAttribute("role") !== "presentation" &&
    !table.querySelector("table")
  );
}

/** Word states the level of an item. Google Docs and Gmail put a list directly inside a list. */
function levelOf(item: Element): number {
  const stated =
    /level(\d)/.exec(css(item, "mso-list")) ??
    /(\d)/.exec(item.getAttribute("data-aria-level") ?? "");
  const parent = item.parentElement;
  return stated ? Number(stated[1]) : parent?.matches("ul, ol") ? 1 + levelOf(parent) : 0;
}

function markerOf(item: Element): string {
  const list = item.parentElement;
  const box = item.querySelector("input[type=checkbox]");
  const checked =
    box?.closest("li") === item
      ? String(box.hasAttribute("checked"))
      : item.getAttribute("aria-checked");
  if (checked !== null) {
    return checked === "true" ? "- [x]" : "- [ ]";
  }
  if (list instanceof HTMLOListElement) {
    return `${list.start + [...list.children].filter((child) => child.localName === "li").indexOf(item)}.`;
  }
  // Word writes the marker as text.
  const written = [...item.querySelectorAll("span")].find(
    (span) => css(span, "mso-list") === "ignore",
  );
  const number = written?.textContent.normalize("NFKC").match(/\d+/g)?.at(-1);
  return number ? `${number}.` : "-";
}
