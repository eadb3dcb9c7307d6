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

function heightOf(card: Card, { heights }: Visit): number {
  return heights.get(card.key) ?? FRAME_HEIGHT + estimateBodyHeight(card);
}

/** If the card at the saved position has been read in the meantime, the next one takes its place. */
function restoredOffset(cards: readonly Card[], visit: Visit): number {
  const { position, seen } = visit;
  if (!position || position.isAtNewest) {
    return 0;
  }
  const index = cards.findIndex(({ key }) => key === position.key);
  const earlier = [...seen].slice(0, [...seen].indexOf(position.key));
  const above =
    index < 0 ? cards.filter(({ key }) => earlier.includes(key)) : cards.slice(0, index);
  return above.reduce((sum, card) => sum + heightOf(card, visit), index < 0 ? 0 : -position.top);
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
    estimateSize: (index) => heightOf(cards[index] as Card, visit),
    initialOffset: () => restoredOffset(cards, visit),
    rangeExtractor: (range) =>
      [...new Set([...defaultRangeExtractor(range), ...extra])].sort((a, b) => a - b),
    useFlushSync: false,
  });
  const items = virtualizer.getVirtualItems();
  const { startIndex = 0, endIndex = -1 } = virtualizer.range ?? {};

  useLayoutEffect(() => {
    const element = scroller.current as HTMLElement;
    const { name } = visit;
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
