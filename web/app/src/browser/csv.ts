import { downloadFile } from "./download";

/** Matches text that a spreadsheet treats as a formula, including full-width forms. */
const FORMULA = /^[\s\p{Cc}]*[=+\-@＝＋－＠]/u;

/**
 * Formats rows as CSV. The byte order mark lets Excel detect UTF-8, and formula-like cells are
 * escaped to stay text.
 */
export function toCsv(rows: readonly (readonly string[])[]): string {
  return `\ufeff${rows.map((row) => `${row.map(cell).join(",")}\r\n`).join("")}`;
}

function cell(text: string): string {
  const harmless = FORMULA.test(text) ? `'${text}` : text;
  return /[",\r\n]/.test(harmless) ? `"${harmless.replaceAll('"', '""')}"` : harmless;
}

/** Downloads rows as a CSV file. */
export function downloadCsv(name: string, rows: readonly (readonly string[])[]): void {
  downloadFile(name, new Blob([toCsv(rows)], { type: "text/csv" }));
}
