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
import { useMediaQuery } from "../../../browser/page";
import { estimateRowHeight, type RowLayout } from "../rowLayout";
import type { Row } from "../rows";
import { batchMeasurements } from "./batchMeasure";
import { END_THRESHOLD, leadOf, type PositionedRow, type ScrollPosition } from "./scroll";
import { ScrollAnchor, type ScrollView } from "./scrollAnchor";

/** Room above the first row for the sign that older ones are coming. */
const TOP_PADDING = 72;
const BOTTOM_PADDING = 12;
/** Further down than any list goes, and counts as its end. */
const END_OFFSET = 1e9;
/** How many rows beyond the screen are on the page, at either end. */
const OVERSCAN = 8;
/** The same until the list is seen, which need not wait for more. */
const INITIAL_OVERSCAN = 1;

export type VirtualRows = ReactVirtualizer<HTMLDivElement, HTMLDivElement>;

/** Where the list stands on the screen: read it, and have the keeper move it. */
export interface ScrollState {
  readonly anchor: ScrollAnchor;
  /** To be called once the list can be seen. */
  readonly seen: () => void;
  /** The list as it is now; null while it is not on the page. */
  readonly list: () => ScrollView | null;
  /** Where it stood when it was last scrolled, which costs nothing to ask. */
  readonly lastSeen: () => ScrollPosition & Pick<ScrollView, "rows">;
}

/**
 * The rows that are near the screen, and where each lies. Whatever changes, what is being read stays in
 * its place. `isWhole` says whether the last row is the end of the room, `attended` whether anybody looks,
 * `opensAtEnd` whether that is where the list will first be seen.
 */
export function useVirtualRows(
  rows: readonly Row[],
  layout: RowLayout,
  scroller: RefObject<HTMLDivElement | null>,
  isWhole: boolean,
  attended: boolean,
  opensAtEnd: boolean,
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
    // Paper has all that is loaded.
    overscan: isPrinting ? rows.length : overscan,
    paddingStart: TOP_PADDING,
    paddingEnd: BOTTOM_PADDING,
    anchorTo: "end",
    initialOffset: opensAtEnd ? END_OFFSET : 0,
    scrollEndThreshold: END_THRESHOLD,
    directDomUpdates: true,
    // A transformed row would be a layer of its own, which costs more than it saves.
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
      virtualizer.scrollOffset = END_OFFSET; // The list was there before its rows, and stands at its beginning.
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
      seen: () => startTransition(() => setOverscan(OVERSCAN)),
      anchor,
      list: () => listOf(virtualizer),
      lastSeen: () => {
        const viewport = virtualizer.scrollRect?.height ?? 0;
        const total = Math.max(viewport, virtualizer.getTotalSize());
        return {
          offset: Math.min(virtualizer.scrollOffset ?? 0, total - viewport),
          viewport,
          total,
          rows: positionedRows(virtualizer, shown.current.rows),
        };
      },
    }),
    [anchor, listOf, virtualizer],
  );
  return { virtualizer, scrollState };
}

/** What the list shows, as of its last change. */
interface ListContent {
  readonly rows: readonly Row[];
  readonly isWhole: boolean;
  readonly attended: boolean;
  readonly isPhone: boolean;
}

type Layout = Pick<VirtualRows, "getVirtualItems" | "getTotalSize" | "measurementsCache">;

/** The rows that are on the page, where they lie. */
function positionedRows(layout: Layout, rows: readonly Row[]): readonly PositionedRow[] {
  return layout.getVirtualItems().map(({ index, start, end }) => {
    const row = rows[index];
    return {
      key: row?.key ?? "",
      isFirst: index === 0,
      start,
      end,
      seq: row?.kind === "bubble" ? row.bubble.seq : undefined,
    };
  });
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

  // Each of these may have the browser lay out the page, so it is asked for what is needed only.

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

  startOf(key: string): number | null {
    // Those on the page may be held elsewhere than they lie, while a finger scrolls.
    const onPage = this.#layout.getVirtualItems().find((item) => item.key === key);
    const index = onPage ? -1 : this.#shown.rows.findIndex((row) => row.key === key);
    return (onPage ?? this.#layout.measurementsCache[index])?.start ?? null;
  }

  scrollTo(offset: number): void {
    this.#element.scrollTop = offset;
  }
}
