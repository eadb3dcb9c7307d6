import { type ReactNode, useLayoutEffect, useRef, useState } from "react";
import type { Item, Selection } from "./selection";

/** The rendered range moves in steps of this many rows, and extends at least as far beyond the viewport. */
const STEP = 4;

/**
 * A list of rows with one height. A row far from the viewport is an empty element, so the browser
 * keeps the scroll position when rows above it change.
 */
export function RowList<T extends Item>({
  label,
  items,
  selection: { selected },
  children,
}: {
  readonly label: string;
  readonly items: readonly T[];
  readonly selection: Selection<T>;
  /** Renders a row. The list is one tab stop: its selected row, or else its first. */
  readonly children: (item: T, isTabStop: boolean) => ReactNode;
}) {
  const list = useRef<HTMLUListElement>(null);
  const [first, setFirst] = useState(0);
  const [end, setEnd] = useState(0);
  useLayoutEffect(() => {
    const measure = () => {
      const { top, height } = (list.current as HTMLElement).getBoundingClientRect();
      const stepAt = (y: number) => Math.floor((y - top) / (height / items.length || 1) / STEP);
      setFirst(Math.max(0, (stepAt(0) - 1) * STEP));
      setEnd(Math.max(0, (stepAt(innerHeight) + 2) * STEP));
    };
    measure();
    const scroller = list.current?.closest("[data-scroller]");
    scroller?.addEventListener("scroll", measure);
    addEventListener("resize", measure);
    return () => {
      scroller?.removeEventListener("scroll", measure);
      removeEventListener("resize", measure);
    };
  }, [items]);
  const tabStop = items.find(({ key }) => key === selected?.key) ?? items[0];
  return (
    <ul ref={list} aria-label={label}>
      {items.map((item, index) =>
        item === tabStop || (index >= first && index < end) ? (
          <li key={item.key} aria-posinset={index + 1} aria-setsize={items.length} className="h-14">
            {children(item, item === tabStop)}
          </li>
        ) : (
          <li key={item.key} aria-hidden="true" className="h-14" />
        ),
      )}
    </ul>
  );
}
