import { defaultRangeExtractor, useVirtualizer } from "@tanstack/react-virtual";
import { useCallback, useLayoutEffect, useRef } from "react";
import { trackPosition } from "../../browser/readingPosition";
import { CARD_SIZE, type Card } from "./cards";
import type { Visit } from "./visit";

const FRAME_HEIGHT = 112;
const MESSAGE_HEIGHT = 44;

export function estimateBodyHeight({ unread, featured }: Card): number {
  return Math.min(CARD_SIZE, unread + featured.length) * MESSAGE_HEIGHT;
}

/** Renders only the cards near the viewport and the `mounted` ones, and keeps the reading position. */
export function useCardWindow(
  cards: readonly Card[],
  visit: Visit,
  mounted: readonly (string | undefined)[],
) {
  const scroller = useRef<HTMLDivElement>(null);
  const extra = mounted
    .map((key) => cards.findIndex((card) => card.key === key))
    .filter((index) => index >= 0);
  const virtualizer = useVirtualizer({
    count: cards.length,
    getScrollElement: () => scroller.current,
    getItemKey: useCallback((index: number) => cards[index]?.key ?? index, [cards]),
    estimateSize: (index) => {
      const card = cards[index] as Card;
      return visit.heights.get(card.key) ?? FRAME_HEIGHT + estimateBodyHeight(card);
    },
    rangeExtractor: (range) =>
      [...new Set([...defaultRangeExtractor(range), ...extra])].sort((a, b) => a - b),
    useFlushSync: false,
  });
  const items = virtualizer.getVirtualItems();
  const { startIndex = 0, endIndex = -1 } = virtualizer.range ?? {};

  useLayoutEffect(() => {
    const element = scroller.current as HTMLElement;
    const { position, name } = visit;
    // If the card has been read in the meantime, the next one takes its place.
    const above = [...visit.seen].slice(0, [...visit.seen].indexOf(position?.key ?? ""));
    const all = virtualizer.measurementsCache;
    const same = all.find(({ key }) => key === position?.key);
    const next = all.find(({ key }) => !above.includes(String(key)));
    if (position && !position.isAtNewest) {
      element.scrollTop = same ? same.start - position.top : (next?.start ?? element.scrollHeight);
    }
    return trackPosition(() => {
      const { scrollTop } = element;
      const first = virtualizer.getVirtualItemForOffset(scrollTop);
      visit.position = first && {
        list: name,
        key: String(first.key),
        top: first.start - scrollTop,
        isAtNewest: scrollTop === 0,
      };
      return visit.position;
    });
  }, [virtualizer, visit]);

  // A card that appears or disappears above the viewport must not move the visible ones.
  const anchor = useRef<(typeof items)[number]>(undefined);
  useLayoutEffect(() => {
    const element = scroller.current as HTMLElement;
    const before = anchor.current;
    const now = virtualizer.measurementsCache[cards.findIndex(({ key }) => key === before?.key)];
    if (before && now && now.index !== before.index && element.scrollTop > 0) {
      element.scrollTop += now.start - before.start;
    }
    anchor.current = virtualizer.getVirtualItemForOffset(element.scrollTop);
    for (const { key } of cards.slice(0, endIndex + 1)) {
      visit.seen.add(key);
    }
    for (const { key, size } of items) {
      visit.heights.set(String(key), size);
    }
  });

  return { scroller, virtualizer, items, startIndex, endIndex };
}
