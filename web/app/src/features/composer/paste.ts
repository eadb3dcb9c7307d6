import { isLong } from "../../markdown/excerpt";

/** Pasted content that is kept outside the input: spreadsheet cells or a long text. */
export interface PastedBlock {
  /** The clipboard text, or the Markdown of rich text. */
  readonly text: string;
  /** The clipboard text of rich text. */
  readonly plain?: string;
  /** Null for plain text. */
  readonly rows: readonly (readonly string[])[] | null;
}

/**
 * Whether the files of a paste are its content: the text has only their URLs, paths or names. Office
 * programs also put an image of copied text on the clipboard.
 */
export function isFilePaste(text: string, html: string, files: readonly File[]): boolean {
  const isLocation = (line: string) =>
    /^(file:.*|(https?|blob|data):\S+)?$/i.test(line) ||
    files.some(({ name }) => line.endsWith(name));
  return (
    files.length > 0 &&
    (text === "" || html === "" || /<img\b/i.test(html)) &&
    text.split(/[\r\n]/).every((line) => isLocation(line.trim()))
  );
}

/** Returns a tile for a pasted table or long text, or null if the content belongs in the input. */
export function pastedBlockOf(text: string, html: string): PastedBlock | null {
  const rows = cellsOf(text);
  const [first = []] = rows;
  const isTable =
    rows.length > 1 &&
    first.length > 1 &&
    (/<table[\s>]/i.test(html) ||
      (html === "" && rows.every((row) => row.length === first.length)));
  return isTable ? { text, rows } : isLong(text) ? { text, rows: null } : null;
}

/**
 * Returns the text to send: the typed text followed by the tiles, with cells as a Markdown table.
 */
export function joinContent({
  text,
  blocks,
}: {
  text: string;
  blocks: readonly PastedBlock[];
}): string {
  return [text, ...blocks.map((block) => (block.rows ? tableOf(block.rows) : block.text))]
    .filter((part) => part.trim() !== "")
    .join("\n");
}

/**
 * Trims surrounding whitespace. Keeps the leading indentation of text with several lines or cells,
 * because it aligns the first one.
 */
export function trimContent(content: string): string {
  const text = content.trimEnd().replace(/^(?:[^\S\n]*\n)+/, "");
  return /[\n\t]\s*\S/.test(text) ? text : text.trim();
}

/**
 * Parses clipboard cells. Spreadsheets separate them with tabs, and quote those that contain line
 * breaks, tabs or quotes.
 */
function cellsOf(text: string): readonly (readonly string[])[] {
  const rows: string[][] = [];
  let row: string[] = [];
  for (const [, quoted, plain, end] of text
    .replace(/\r\n?/g, "\n")
    .replace(/\n$/, "")
    .matchAll(/(?:"((?:[^"]|"")*)"(?=[\t\n]|$)|([^\t\n]*))(\t|\n|$)/g)) {
    row.push((quoted?.replaceAll('""', '"') ?? plain ?? "").trim());
    if (end !== "\t") {
      rows.push(row);
      row = [];
    }
    if (end === "") {
      break;
    }
  }
  return rows;
}

export function tableOf(rows: readonly (readonly string[])[]): string {
  const width = Math.max(...rows.map((row) => row.length));
  const columns = Array.from({ length: width }, (_, index) => index);
  const line = (cells: readonly string[]) => `| ${cells.join(" | ")} |`;
  const [head = [], ...body] = rows.map((row) =>
    columns.map((column) => (row[column] ?? "").replace(/\s*\n\s*/g, " ").replaceAll("|", "\\|")),
  );
  const isNumeric = (column: number) =>
    body.every((row) => /^[^\p{L}]*\d[^\p{L}]*$|^$/u.test(row[column] ?? "")) &&
    body.some((row) => row[column] !== "");
  return [
    line(head),
    line(columns.map((column) => (isNumeric(column) ? "--:" : "---"))),
    ...body.map(line),
  ].join("\n");
}
