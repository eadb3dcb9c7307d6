import { useNavigation } from "@kodama/ui/browser";
import { type ReactNode, useLayoutEffect, useRef } from "react";

/**
 * A list, newest first, whose reading position Back restores. It scrolls with the closest element
 * that has `data-scroller`. Render it once it has its items.
 */
export function RestoredList<T>({
  name,
  label,
  items,
  keyOf,
  children,
}: {
  /** A history entry has one position, so only the main list of a page has a name. */
  readonly name: string | undefined;
  readonly label?: string;
  readonly items: readonly T[];
  readonly keyOf: (item: T) => string;
  readonly children: (item: T) => ReactNode;
}) {
  const { savedPosition, trackPosition } = useNavigation();
  const ref = useRef<HTMLUListElement>(null);
  useLayoutEffect(() => {
    const list = ref.current;
    const scroller = list?.closest("[data-scroller]");
    if (!name || !list || !scroller) {
      return;
    }
    const topOf = (row: Element) =>
      row.getBoundingClientRect().top - scroller.getBoundingClientRect().top;
    const saved = savedPosition(name);
    const anchor = [...list.children].find((row) => row.getAttribute("data-key") === saved?.key);
    if (saved && anchor && !saved.isAtNewest) {
      scroller.scrollTop += topOf(anchor) - saved.top;
    }
    return trackPosition(() => {
      const first = [...list.children].find((row) => topOf(row) >= 0);
      const key = first?.getAttribute("data-key") ?? "";
      return first && { list: name, key, top: topOf(first), isAtNewest: scroller.scrollTop === 0 };
    });
  }, [name, savedPosition, trackPosition]);
  return (
    <ul ref={ref} aria-label={label} className="-mx-2">
      {items.map((item) => (
        <li key={keyOf(item)} data-key={keyOf(item)}>
          {children(item)}
        </li>
      ))}
    </ul>
  );
}
