import { measureElement, type Virtualizer } from "@tanstack/react-virtual";

type Measure = (
  row: HTMLDivElement,
  entry: ResizeObserverEntry | undefined,
  list: Virtualizer<HTMLDivElement, HTMLDivElement>,
) => number;

/**
 * Measures all newly rendered rows before positioning any of them, to avoid one forced layout per
 * row.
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
