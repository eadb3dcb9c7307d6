import { TooComplex } from "./cleanHtml";

/** Merged cells could make a small paste fill a huge table. No message has room for this many. */
const MAX_CELLS = 20_000;

type Grid = readonly (readonly (HTMLTableCellElement | undefined)[])[];

/** Whether a table has data. Email also uses tables for layout. */
export function isDataTable(table: HTMLTableElement): boolean {
  return (
    table.rows.length > 1 &&
    [...table.rows].some(({ cells }) => cells.length > 1) &&
    table.getAttribute("role") !== "presentation" &&
    table.querySelector("table") === null
  );
}

/** Returns the cells by row and column. A merged cell is in the first place that it covers. */
export function gridOf(table: HTMLTableElement): Grid {
  const rows = [...table.rows];
  /** For each column, the first row that no cell from above covers. */
  const freeFrom: number[] = [];
  const grid = rows.map((row, index) => {
    const cells: HTMLTableCellElement[] = [];
    let column = 0;
    for (const cell of row.cells) {
      while ((freeFrom[column] ?? 0) > index) {
        column++;
      }
      cells[column] = cell;
      for (const end = column + cell.colSpan; column < end; column++) {
        freeFrom[column] = index + (cell.rowSpan || rows.length);
      }
      if (freeFrom.length * rows.length > MAX_CELLS) {
        throw new TooComplex();
      }
    }
    return cells;
  });
  const width = Math.max(...grid.map(({ length }) => length));
  return grid.map((cells) => Array.from({ length: width }, (_, column) => cells[column]));
}

/** Returns the code cells of a code viewer's table, whose other columns are empty or number the lines. */
export function codeCellsOf(table: HTMLTableElement): readonly HTMLElement[] | undefined {
  const rows = [...table.rows].map(({ cells }) => [...cells]);
  const numbers = rows.map((cells) =>
    cells
      .slice(0, -1)
      .map(({ textContent }) => textContent.trim())
      .join(" "),
  );
  // A selection usually starts after the first line number.
  const isGutter = numbers.every(
    (number, index) =>
      number.trim() === "" ||
      (/^\d+$/.test(number) &&
        (!numbers[index - 1] || Number(numbers[index - 1]) + 1 === Number(number))),
  );
  return isGutter ? rows.flatMap((cells) => cells.at(-1) ?? []) : undefined;
}
