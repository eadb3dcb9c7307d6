import { useMediaQuery } from "@kodama/ui/browser";
import { elementScroll, type ReactVirtualizer, useVirtualizer } from "@tanstack/react-virtual";
import {
  type RefObject,
  startTransition,
  useCallback,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from "react";
import { estimateRowHeight, type RowLayout } from "../rowLayout";
import type { Row } from "../rows";
import { batchMeasurements } from "./batchMeasure";
import { END_THRESHOLD, leadOf, type PositionedRow } from "./scroll";
import { ScrollAnchor, type ScrollView } from "./scrollAnchor";

/** Padding above the first row for the loading indicator. */
const TOP_PADDING = 72;
const BOTTOM_PADDING = 12;
/** An offset beyond any list, which means its end. */
const END_OFFSET = 1e9;
/** The overscan: the number of rows rendered outside the viewport at each end. */
const OVERSCAN = 8;
/** A smaller overscan until the list is visible, for a faster first paint. */
const INITIAL_OVERSCAN = 1;

export type VirtualRows = ReactVirtualizer<HTMLDivElement, HTMLDivElement>;

/** Access to the list's scroll position, and the anchor that moves it. */
export interface ScrollState {
  readonly anchor: ScrollAnchor;
  /** Call once the list is visible. */
  readonly seen: () => void;
  /** Returns the list's current geometry, or null while it is not mounted. */
  readonly list: () => ScrollView | null;
  /** Returns the offset at the last scroll event, without forcing a layout. */
  readonly lastOffset: () => number;
}

/**
 * Virtualizes the rows and keeps the reading position stable across changes. The flags state
 * whether the last row is the end of the room, whether the page is in the foreground, and whether
 * the list opens at its end.
 */
export function useVirtualRows(
  rows: readonly Row[],
  layout: RowLayout,
  scroller: RefObject<HTMLDivElement | null>,
  isWhole: boolean,
  attended: boolean,
  opensAtEnd: boolean,
  /** The row at which the list opens otherwise. */
  initialKey: string,
): { readonly virtualizer: VirtualRows; readonly scrollState: ScrollState } {
  const [anchor] = useState(() => new ScrollAnchor());
  const isPhone = useMediaQuery("(width < 44rem)");
  const isPrinting = useMediaQuery("print");
  const shown = useRef<ListContent>({ rows, isWhole, attended, isPhone });
  const listOf = useCallback(
    (virtualizer: Layout) => {
      const element = scroller.current;
      return element && new List(element, virtualizer, shown.current);
    },
    [scroller],
  );
  const [measuring] = useState(() => batchMeasurements());
  const [overscan, setOverscan] = useState(INITIAL_OVERSCAN);
  const virtualizer = useVirtualizer<HTMLDivElement, HTMLDivElement>({
    count: rows.length,
    getScrollElement: () => scroller.current,
    getItemKey: useCallback((index: number) => rows[index]?.key ?? index, [rows]),
    estimateSize: useCallback(
      (index: number) => estimateRowHeight(rows[index], layout, scroller.current?.clientWidth ?? 0),
      [rows, layout, scroller],
    ),
    measureElement: measuring,
    // Print all loaded rows.
    overscan: isPrinting ? rows.length : overscan,
    paddingStart: TOP_PADDING,
    paddingEnd: BOTTOM_PADDING,
    anchorTo: "end",
    // Starting at the top would first render a screen of the wrong rows.
    initialOffset: () => (opensAtEnd ? END_OFFSET : estimateOffset(rows, initialKey, layout)),
    scrollEndThreshold: END_THRESHOLD,
    directDomUpdates: true,
    // A transform would give each row a compositor layer, which costs more than it saves.
    directDomUpdatesMode: "position",
    scrollToFn: (offset, options, instance) => {
      elementScroll(offset, options, instance);
      anchor.adjusted();
    },
    onChange: (instance) => {
      const list = listOf(instance);
      if (list) {
        anchor.rowsChanged(list);
      }
    },
  });
  const isEmpty = rows.length === 0;
  const [wasEmpty, setWasEmpty] = useState(true);
  if (wasEmpty !== isEmpty) {
    setWasEmpty(isEmpty);
    if (opensAtEnd && wasEmpty) {
      virtualizer.scrollOffset = END_OFFSET; // The list mounted before its rows arrived and is still at the top.
    }
  }
  useLayoutEffect(() => {
    shown.current = { rows, isWhole, attended, isPhone };
    const list = listOf(virtualizer);
    if (list) {
      anchor.rowsChanged(list);
    }
  });
  const scrollState = useMemo(
    () => ({
      seen: () => {
        // A list that is too short to scroll gets no scroll event, which would replace `END_OFFSET`.
        if (scroller.current?.scrollTop === 0) {
          virtualizer.scrollOffset = 0;
        }
        if (virtualizer.options.overscan === INITIAL_OVERSCAN) {
          startTransition(() => setOverscan(OVERSCAN));
        }
      },
      anchor,
      list: () => listOf(virtualizer),
      lastOffset: () => {
        const end = virtualizer.getTotalSize() - (virtualizer.scrollRect?.height ?? 0);
        return Math.min(virtualizer.scrollOffset ?? 0, Math.max(0, end));
      },
    }),
    [anchor, listOf, virtualizer, scroller],
  );
  return { virtualizer, scrollState };
}

function estimateOffset(rows: readonly Row[], key: string, layout: RowLayout): number {
  const index = rows.findIndex((row) => row.key === key);
  return rows
    .slice(0, Math.max(0, index))
    .reduce((sum, row) => sum + estimateRowHeight(row, layout, 0), 0);
}

/** The list's content as of the last render. */
interface ListContent {
  readonly rows: readonly Row[];
  readonly isWhole: boolean;
  readonly attended: boolean;
  readonly isPhone: boolean;
}

type Layout = Pick<VirtualRows, "getVirtualItems" | "getTotalSize" | "measurementsCache">;

/** Returns the rendered rows with their positions. */
function positionedRows(layout: Layout, rows: readonly Row[]): readonly PositionedRow[] {
  return layout.getVirtualItems().map(({ index, start, end }) => {
    const row = rows[index];
    return {
      key: row?.key ?? "",
      isFirst: index === 0,
      start,
      end,
      seq: seqOf(row),
    };
  });
}

function seqOf(row: Row | undefined): number | undefined {
  return row?.kind === "bubble" ? row.bubble.seq : undefined;
}

class List implements ScrollView {
  readonly #element: HTMLElement;
  readonly #layout: Layout;
  readonly #shown: ListContent;

  constructor(element: HTMLElement, layout: Layout, shown: ListContent) {
    this.#element = element;
    this.#layout = layout;
    this.#shown = shown;
  }

  // Each of these getters may force a layout, so read only what is needed.

  get offset(): number {
    return this.#element.scrollTop;
  }

  get viewport(): number {
    return this.#element.clientHeight;
  }

  get total(): number {
    return this.#element.scrollHeight;
  }

  get top(): number {
    return this.#element.getBoundingClientRect().top;
  }

  get lead(): number {
    return leadOf(this.viewport, this.#shown.isPhone);
  }

  get isWhole(): boolean {
    return this.#shown.isWhole;
  }

  get attended(): boolean {
    return this.#shown.attended;
  }

  get height(): number {
    return this.#layout.getTotalSize();
  }

  get lastKey(): string | undefined {
    return this.#shown.rows.at(-1)?.key;
  }

  get rows(): readonly PositionedRow[] {
    return positionedRows(this.#layout, this.#shown.rows);
  }

  get lastSeq(): number {
    return seqOf(this.#shown.rows.findLast(seqOf)) ?? 0;
  }

  incomingAfter(seq: number) {
    const row = this.#shown.rows.find(
      (row) => row.kind === "bubble" && !row.mine && (row.bubble.seq ?? 0) > seq,
    );
    return row && { key: row.key, seq: seqOf(row) ?? 0 };
  }

  startOf(key: string): number | null {
    // During touch scrolling, rendered rows may be offset from their cached positions.
    const onPage = this.#layout.getVirtualItems().find((item) => item.key === key);
    const index = onPage ? -1 : this.#shown.rows.findIndex((row) => row.key === key);
    return (onPage ?? this.#layout.measurementsCache[index])?.start ?? null;
  }

  scrollTo(offset: number): void {
    this.#element.scrollTop = offset;
  }
}
