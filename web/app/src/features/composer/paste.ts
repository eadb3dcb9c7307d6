import { isLong } from "../../markdown/excerpt";

/** Something that was pasted and stands beside what is written: cells of a spreadsheet, or a long text. */
export interface PastedBlock {
  /** As it was on the clipboard. */
  readonly text: string;
  /** Null for a text. */
  readonly rows: readonly (readonly string[])[] | null;
}

/** What is better kept apart from the field, of what is pasted; null for the rest. */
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

/** What is sent: the text, and below it what was pasted, cells as a table of Markdown. */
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
 * Without the blanks around it. Before several lines or cells they stay, because they put the first one in
 * its place.
 */
export function trimContent(content: string): string {
  const text = content.trimEnd().replace(/^(?:[^\S\n]*\n)+/, "");
  return /[\n\t]\s*\S/.test(text) ? text : text.trim();
}

/** Spreadsheets part cells with tabs, and quote those that hold line breaks, tabs or quotes. */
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

function tableOf(rows: readonly (readonly string[])[]): string {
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
