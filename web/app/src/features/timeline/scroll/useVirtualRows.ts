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
import { useMedia } from "../../../browser/page";
import { heightOf, type Look } from "../rowLayout";
import type { Row } from "../rows";
import { measureTogether } from "./batchMeasure";
import { END_THRESHOLD, leadOf, type PlacedRow, type ScrollPosition } from "./scroll";
import { Keeper, type ListOnScreen } from "./scrollAnchor";

/** Room above the first row for the sign that older ones are coming. */
const TOP = 72;
const BOTTOM = 12;
/** Further down than any list goes, and counts as its end. */
const END = 1e9;
/** How many rows beyond the screen are on the page, at either end. */
const SPARE = 8;
/** The same until the list is seen, which need not wait for more. */
const SPARE_AT_FIRST = 1;

export type RowsOnPage = ReactVirtualizer<HTMLDivElement, HTMLDivElement>;

/** Where the list stands on the screen: read it, and have the keeper move it. */
export interface Standing {
  readonly keeper: Keeper;
  /** To be called once the list can be seen. */
  readonly seen: () => void;
  /** The list as it is now; null while it is not on the page. */
  readonly list: () => ListOnScreen | null;
  /** Where it stood when it was last scrolled, which costs nothing to ask. */
  readonly lastSeen: () => ScrollPosition & Pick<ListOnScreen, "rows">;
}

/**
 * The rows that are near the screen, and where each lies. Whatever changes, what is being read stays in
 * its place. `isWhole` says whether the last row is the end of the room, `attended` whether anybody looks,
 * `opensAtEnd` whether that is where the list will first be seen.
 */
export function useRowsOnPage(
  rows: readonly Row[],
  look: Look,
  scroller: RefObject<HTMLDivElement | null>,
  isWhole: boolean,
  attended: boolean,
  opensAtEnd: boolean,
): { readonly virtualizer: RowsOnPage; readonly standing: Standing } {
  const [keeper] = useState(() => new Keeper());
  const isPhone = useMedia("(width < 44rem)");
  const isPrinting = useMedia("print");
  const shown = useRef<Shown>({ rows, isWhole, attended, isPhone });
  const listOf = useCallback(
    (virtualizer: Layout) => {
      const element = scroller.current;
      return element && new List(element, virtualizer, shown.current);
    },
    [scroller],
  );
  const [measuring] = useState(() => measureTogether());
  const [spare, setSpare] = useState(SPARE_AT_FIRST);
  const virtualizer = useVirtualizer<HTMLDivElement, HTMLDivElement>({
    count: rows.length,
    getScrollElement: () => scroller.current,
    getItemKey: useCallback((index: number) => rows[index]?.key ?? index, [rows]),
    estimateSize: useCallback(
      (index: number) => heightOf(rows[index], look, scroller.current?.clientWidth ?? 0),
      [rows, look, scroller],
    ),
    measureElement: measuring,
    // Paper has all that is loaded.
    overscan: isPrinting ? rows.length : spare,
    paddingStart: TOP,
    paddingEnd: BOTTOM,
    anchorTo: "end",
    initialOffset: opensAtEnd ? END : 0,
    scrollEndThreshold: END_THRESHOLD,
    directDomUpdates: true,
    // A transformed row would be a layer of its own, which costs more than it saves.
    directDomUpdatesMode: "position",
    scrollToFn: (offset, options, instance) => {
      elementScroll(offset, options, instance);
      keeper.adjusted();
    },
    onChange: (instance) => {
      const list = listOf(instance);
      if (list) {
        keeper.rowsChanged(list);
      }
    },
  });
  const isEmpty = rows.length === 0;
  const [wasEmpty, setWasEmpty] = useState(true);
  if (wasEmpty !== isEmpty) {
    setWasEmpty(isEmpty);
    if (opensAtEnd && wasEmpty) {
      virtualizer.scrollOffset = END; // The list was there before its rows, and stands at its beginning.
    }
  }
  useLayoutEffect(() => {
    shown.current = { rows, isWhole, attended, isPhone };
    const list = listOf(virtualizer);
    if (list) {
      keeper.rowsChanged(list);
    }
  });
  const standing = useMemo(
    () => ({
      seen: () => startTransition(() => setSpare(SPARE)),
      keeper,
      list: () => listOf(virtualizer),
      lastSeen: () => {
        const viewport = virtualizer.scrollRect?.height ?? 0;
        const total = Math.max(viewport, virtualizer.getTotalSize());
        return {
          offset: Math.min(virtualizer.scrollOffset ?? 0, total - viewport),
          viewport,
          total,
          rows: placed(virtualizer, shown.current.rows),
        };
      },
    }),
    [keeper, listOf, virtualizer],
  );
  return { virtualizer, standing };
}

/** What the list shows, as of its last change. */
interface Shown {
  readonly rows: readonly Row[];
  readonly isWhole: boolean;
  readonly attended: boolean;
  readonly isPhone: boolean;
}

type Layout = Pick<RowsOnPage, "getVirtualItems" | "getTotalSize" | "measurementsCache">;

/** The rows that are on the page, where they lie. */
function placed(layout: Layout, rows: readonly Row[]): readonly PlacedRow[] {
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

class List implements ListOnScreen {
  readonly #element: HTMLElement;
  readonly #layout: Layout;
  readonly #shown: Shown;

  constructor(element: HTMLElement, layout: Layout, shown: Shown) {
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

  get rows(): readonly PlacedRow[] {
    return placed(this.#layout, this.#shown.rows);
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
