import { downloadFile } from "./download";

/** What a spreadsheet takes for the beginning of a formula, in any width. */
const FORMULA = /^[\s\p{Cc}]*[=+\-@＝＋－＠]/u;

/**
 * A table as a file that spreadsheets open: Excel knows the letters by the mark at its beginning, and every cell stays
 * the text that it is.
 */
export function toCsv(rows: readonly (readonly string[])[]): string {
  return `\ufeff${rows.map((row) => `${row.map(cell).join(",")}\r\n`).join("")}`;
}

function cell(text: string): string {
  const harmless = FORMULA.test(text) ? `'${text}` : text;
  return /[",\r\n]/.test(harmless) ? `"${harmless.replaceAll('"', '""')}"` : harmless;
}

/** Has the browser save a table. */
export function downloadCsv(name: string, rows: readonly (readonly string[])[]): void {
  downloadFile(name, new Blob([toCsv(rows)], { type: "text/csv" }));
}
