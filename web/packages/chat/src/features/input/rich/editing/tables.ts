import type { Node } from "prosemirror-model";
import type { Command, EditorState, Transaction } from "prosemirror-state";
import type { Part } from "../../../../markdown/tree";
import { inDocument, write } from "../source/write";
import { caretLine, lineAt, moveTo, setManaged, setSyntax, syntaxLine } from "./lines";

/** The cells of a line, with their pipes, at their positions in the document. */
type Row = readonly Part[];

const DELIMITER_ROW = 1;
const EMPTY_ROW = /^[>| ]+$/;

/** Returns the rows of each table, including the delimiter row. */
export function tablesOf(doc: Node): readonly (readonly Row[])[] {
  const source = write(doc);
  const tables: Part[][][] = [];
  let end = -1;
  for (const part of source.parsed.parts) {
    if (part.kind === "table") {
      tables.push([]);
    } else if (part.kind === "cell") {
      const rows = tables.at(-1) ?? [];
      if (part.from !== end) {
        rows.push([]);
      }
      rows.at(-1)?.push({ ...part, ...inDocument(source, part) });
      end = part.to;
    }
  }
  return tables;
}

/** Returns the table at the caret, and the caret's place in it. */
export function cellAt(state: EditorState) {
  const { start, end } = caretLine(state);
  const isOnLine = ([first]: Row) => !!first && first.from >= start && first.from <= end;
  const rows = tablesOf(state.doc).find((table) => table.some(isOnLine));
  const row = rows?.findIndex(isOnLine) ?? 0;
  const column = rows?.[row]?.findLastIndex(({ from }) => from < state.selection.from) ?? 0;
  return rows && { rows, row, column: Math.max(column, 0) };
}

type Place = NonNullable<ReturnType<typeof cellAt>>;

function tableCommand(change: (tr: Transaction, place: Place) => Transaction | undefined): Command {
  return (state, dispatch) => {
    const place = cellAt(state);
    const tr = place && change(state.tr, place);
    if (tr) {
      dispatch?.(tr);
    }
    return tr !== undefined;
  };
}

function lineOf(doc: Node, row: Row | undefined) {
  return lineAt(doc, row?.[0]?.from ?? 0);
}

function textOf(doc: Node, { from, to }: Part): string {
  const { text, start } = lineAt(doc, from);
  return text.slice(from - start, to - start);
}

/** Puts the caret after the text of a cell. */
function enter(tr: Transaction, cell: Part): Transaction {
  const text = textOf(tr.doc, cell);
  const end = text.replace(/ *\|?\s*$/, "").length;
  return moveTo(tr, cell.from + (end > 1 || /^[^| ]/.test(text) ? end : Math.min(2, text.length)));
}

/** Moves to the next row. A new row follows the last one, and an empty last row ends the table. */
export const nextRow = tableCommand((tr, { rows, row, column }) => {
  const below = rows[Math.max(row, DELIMITER_ROW) + 1];
  const cell = below?.[column] ?? below?.at(-1);
  if (cell) {
    return enter(tr, cell);
  }
  const { start, end, text, quote } = lineOf(tr.doc, rows.at(-1));
  if (EMPTY_ROW.test(text)) {
    // Without the blank line, the next line would be a row.
    return moveTo(tr.replaceWith(start - 1, end + 1, [syntaxLine(""), syntaxLine("")]), start + 2);
  }
  tr.insert(end + 1, syntaxLine(`${quote}|${"  |".repeat(rows[0]?.length ?? 1)}`));
  return moveTo(tr, end + 2 + quote.length + "| ".length);
});

export const nextCell = (step: -1 | 1) =>
  tableCommand((tr, { rows, row, column }) => {
    const cells = rows.filter((_, index) => index !== DELIMITER_ROW || index === row).flat();
    const cell = cells[cells.indexOf(rows[row]?.[column] as Part) + step];
    return cell && enter(tr, cell);
  });

export const addColumn = tableCommand((tr, { rows, column }) => {
  for (const [index, row] of [...rows.entries()].reverse()) {
    const cell = row[column];
    const content = index === DELIMITER_ROW ? " --- " : "  ";
    if (cell) {
      // Only the last cell of a row includes the pipe after it.
      const opening = /.(?<!\\)\|\s*$/.test(textOf(tr.doc, cell)) ? "" : "|";
      setSyntax(tr, cell.to, cell.to, opening + content + (cell === row.at(-1) ? "|" : ""));
    }
  }
  return tr;
});

export const deleteColumn = tableCommand((tr, { rows, column }) => {
  if (rows[0]?.length === 1) {
    return deleteRows(tr, rows);
  }
  for (const row of rows.toReversed()) {
    const cell = row[column];
    if (cell) {
      setSyntax(tr, cell.from, cell.to, cell === row.at(-1) ? "|" : "");
    }
  }
  return tr;
});

/** The first row of the body replaces a deleted header. */
export const deleteRow = tableCommand((tr, { rows, row }) => {
  const first = rows[DELIMITER_ROW + 1];
  if (row > DELIMITER_ROW || !first) {
    return deleteRows(tr, first ? rows.slice(row, row + 1) : rows);
  }
  const { start, end } = lineOf(tr.doc, rows[0]);
  const { content } = tr.doc.resolve(lineOf(tr.doc, first).start).parent;
  return deleteRows(tr, [first]).replaceWith(start, end, content);
});

function deleteRows(tr: Transaction, rows: readonly Row[]): Transaction {
  return tr.delete(lineOf(tr.doc, rows[0]).start - 1, lineOf(tr.doc, rows.at(-1)).end + 1);
}

/** Lets a row that the user types with its pipes replace the supplied empty one. */
export function retypedRow(state: EditorState, key: string): Transaction | undefined {
  const line = caretLine(state);
  return key === "|" && line.isManaged && EMPTY_ROW.test(line.text) && cellAt(state)
    ? setManaged(setSyntax(state.tr, line.contentAt, line.end, key), line, false)
    : undefined;
}
