import { logicalKey } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { type KeyboardEvent, useId, useMemo, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { EmojiGlyph } from "./EmojiGlyph";
import type { Emoji } from "./emoji";
import { withSkinTone } from "./pickerStorage";
import type { Section } from "./sections";

const COLUMNS = 8;
/** In pixels, for headings too. */
const ROW_HEIGHT = 38;
const PAGE_ROWS = 8;
const OVERSCAN_ROWS = 3;

/** A section's heading if it has no emoji. */
type Row = Pick<Section, "title" | "emoji">;
type Cell = readonly [row: number, column: number];

/** Emoji by category. Only the rows in view are rendered. It is one tab stop, with arrow keys inside. */
export function EmojiGrid({
  sections,
  tone,
  onChoose,
  onExit,
}: {
  readonly sections: readonly Section[];
  readonly tone: string;
  readonly onChoose: (emoji: Emoji) => void;
  /** Called for ↑ in the first row. */
  readonly onExit: () => void;
}) {
  const rows = useMemo(() => sections.flatMap(rowsOf), [sections]);
  const scroller = useRef<HTMLDivElement>(null);
  const [top, setTop] = useState(0);
  const [cell, setCell] = useState<Cell>([1, 0]);
  const [activeRow, activeColumn] = rows[cell[0]]?.emoji[cell[1]] ? cell : [1, 0];

  const onKeyDown = (event: KeyboardEvent) => {
    const next = cellAfter(logicalKey(event), [activeRow, activeColumn], rows);
    if (next && !event.altKey) {
      event.preventDefault();
      if (event.key === "ArrowUp" && activeRow === 1) {
        onExit();
      } else {
        flushSync(() => setCell(next));
        focusGrid(scroller.current);
      }
    }
  };
  const jumpTo = (title: string) => {
    const heading = rows.findIndex((row) => row.title === title);
    setTop(heading);
    setCell([heading + 1, 0]);
    if (scroller.current) {
      scroller.current.scrollTop = heading * ROW_HEIGHT;
    }
  };
  const shown = [...rows.entries()].filter(
    ([index]) =>
      index === activeRow ||
      (index >= top - OVERSCAN_ROWS && index < top + PAGE_ROWS + OVERSCAN_ROWS),
  );
  return (
    <>
      {sections.length > 1 && (
        <Categories sections={sections} current={rows[top]?.title} onChoose={jumpTo} />
      )}
      <div
        ref={scroller}
        onScroll={({ currentTarget }) => setTop(Math.round(currentTarget.scrollTop / ROW_HEIGHT))}
        className="quiet-scroll h-66 min-h-0 grow overflow-y-auto overscroll-contain"
      >
        <div className="relative" style={{ height: rows.length * ROW_HEIGHT }}>
          {shown.map(([index, row]) => (
            <div
              key={index}
              className="absolute inset-x-0 grid grid-cols-8"
              style={{ top: index * ROW_HEIGHT, height: ROW_HEIGHT }}
            >
              {row.emoji.length === 0 && (
                <h3 className="col-span-full self-end px-1 pb-1.5 text-xs font-semibold text-ink-soft">
                  {row.title}
                </h3>
              )}
              {row.emoji.map((emoji, column) => (
                <button
                  key={emoji.glyph}
                  type="button"
                  translate="no"
                  title={`:${emoji.name}:`}
                  aria-label={emoji.group === undefined ? emoji.glyph : emoji.label}
                  tabIndex={index === activeRow && column === activeColumn ? 0 : -1}
                  onFocus={() => setCell([index, column])}
                  onKeyDown={onKeyDown}
                  onClick={() => onChoose(emoji)}
                  className="flex items-center justify-center overflow-hidden rounded-lg text-[22px] whitespace-nowrap -outline-offset-2 hover:bg-press focus-visible:bg-press"
                >
                  <EmojiGlyph glyph={withSkinTone(emoji, tone)} />
                </button>
              ))}
            </div>
          ))}
        </div>
      </div>
    </>
  );
}

/** Focuses the current emoji of the grid inside an element. */
export function focusGrid(container: HTMLElement | null): void {
  container?.querySelector<HTMLElement>("button[tabindex='0']")?.focus();
}

function Categories({
  sections,
  current,
  onChoose,
}: {
  readonly sections: readonly Section[];
  readonly current: string | undefined;
  readonly onChoose: (title: string) => void;
}) {
  const t = useT();
  const name = useId();
  return (
    <fieldset
      aria-label={t("composer.emoji.categories")}
      className="flex shrink-0 border-b border-line pb-1"
    >
      {sections.map(({ title, Icon }) => (
        <label
          key={title}
          title={title}
          className="relative flex h-9 flex-1 items-center justify-center rounded-lg text-ink-faint hover:bg-wash has-checked:bg-press has-checked:text-ink"
        >
          <Icon size={17} aria-hidden="true" />
          <input
            type="radio"
            name={name}
            aria-label={title}
            checked={title === current}
            onChange={() => onChoose(title)}
            // Enter would submit a form around the picker.
            onKeyDown={(event) => event.key === "Enter" && event.preventDefault()}
            className="absolute inset-0 size-full cursor-pointer appearance-none rounded-lg"
          />
        </label>
      ))}
    </fieldset>
  );
}

function rowsOf({ title, emoji }: Section): Row[] {
  const rows: Row[] = [{ title, emoji: [] }];
  for (let from = 0; from < emoji.length; from += COLUMNS) {
    rows.push({ title, emoji: emoji.slice(from, from + COLUMNS) });
  }
  return rows;
}

/** Returns undefined if the key is not a navigation key. */
function cellAfter(key: string, [row, column]: Cell, rows: readonly Row[]): Cell | undefined {
  const lastColumn = (index: number) => (rows[index]?.emoji.length ?? 0) - 1;
  const move = (step: number, toColumn = column): Cell => {
    const index = Math.max(1, Math.min(row + step, rows.length - 1));
    const target = lastColumn(index) < 0 ? index + Math.sign(step) : index;
    return target === row ? [row, column] : [target, Math.min(toColumn, lastColumn(target))];
  };
  const cells: Record<string, Cell> = {
    ArrowLeft: column > 0 ? [row, column - 1] : move(-1, COLUMNS),
    ArrowRight: column < lastColumn(row) ? [row, column + 1] : move(1, 0),
    ArrowUp: move(-1),
    ArrowDown: move(1),
    PageUp: move(-PAGE_ROWS),
    PageDown: move(PAGE_ROWS),
    Home: [1, 0],
    End: [rows.length - 1, lastColumn(rows.length - 1)],
  };
  return cells[key];
}
