import { measureElement, type Virtualizer } from "@tanstack/react-virtual";

type Measure = (
  row: HTMLDivElement,
  entry: ResizeObserverEntry | undefined,
  list: Virtualizer<HTMLDivElement, HTMLDivElement>,
) => number;

/**
 * Measures rows that come onto the page together before any of them is put in its place: else the browser
 * would lay out the page anew for each.
 */
export function batchMeasurements(): Measure {
  const heights = new Map<Element, number>();
  return (row, entry, list) => {
    if (entry) {
      return measureElement(row, entry, list);
    }
    if (heights.size === 0) {
      for (const element of row.parentElement?.children ?? []) {
        heights.set(element, (element as HTMLElement).offsetHeight);
      }
      queueMicrotask(() => heights.clear());
    }
    return heights.get(row) ?? row.offsetHeight;
  };
}
