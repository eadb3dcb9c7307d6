import { createContext, useContext, useLayoutEffect, useRef } from "react";

/** What scrolls or is a frame of its own, and is as wide as it is. */
const FIXED_WIDTH = "pre, table, figure, img";

/**
 * Makes bubbles as wide as their longest line: a text that breaks is else as wide as a bubble may be at
 * most. All that come together are measured first and changed then, so that the page is laid out once.
 */
export class BubbleSizer {
  readonly #bubbles = new Set<HTMLElement>();
  #fresh: HTMLElement[] = [];

  /** Returns how to end it. */
  add(bubble: HTMLElement): () => void {
    this.#bubbles.add(bubble);
    this.#fresh.push(bubble);
    if (this.#fresh.length === 1) {
      // After all that React puts on the page at once, and before it is seen.
      queueMicrotask(() => this.#fit(this.#fresh.splice(0)));
    }
    return () => this.#bubbles.delete(bubble);
  }

  /** There is another width to fit in. */
  refit(): void {
    this.#fit([...this.#bubbles]);
  }

  #fit(bubbles: readonly HTMLElement[]): void {
    for (const bubble of bubbles) {
      bubble.style.width = "";
    }
    const widths = bubbles.map(fittedWidth);
    bubbles.forEach((bubble, i) => {
      const width = widths[i];
      if (width) {
        bubble.style.width = `${width}px`;
      }
    });
  }
}

/** Null where it is as wide as its text already. */
function fittedWidth(bubble: HTMLElement): number | null {
  if (!bubble.isConnected || bubble.querySelector(FIXED_WIDTH)) {
    return null;
  }
  const lines = linesOf(bubble);
  // The text has a direction of its own.
  const { direction } = getComputedStyle(bubble.querySelector("[dir]") ?? bubble);
  const style = getComputedStyle(bubble);
  const box = bubble.getBoundingClientRect();
  const width =
    direction === "rtl"
      ? box.right -
        Math.min(...lines.map((line) => line.left)) +
        Number.parseFloat(style.paddingLeft)
      : Math.max(...lines.map((line) => line.right)) -
        box.left +
        Number.parseFloat(style.paddingRight);
  // A line that ends exactly at the edge may break.
  return width + 1 < box.width - 1 ? width + 1 : null;
}

/** Where each piece of a line of text is. */
function linesOf(element: HTMLElement): readonly DOMRect[] {
  const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  const lines: DOMRect[] = [];
  while (texts.nextNode()) {
    range.selectNodeContents(texts.currentNode);
    lines.push(...range.getClientRects());
  }
  return lines;
}

/** Of the list that bubbles are in; null where there are none. */
export const BubbleSizerContext = createContext<BubbleSizer | null>(null);

/** For a bubble. Its text is drawn anew when it is another one, or read by another reader. */
export function useBubbleSizer(content: string, reader: unknown) {
  const sizer = useContext(BubbleSizerContext);
  const bubble = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another text has other lines
  useLayoutEffect(
    () => (bubble.current ? sizer?.add(bubble.current) : undefined),
    [sizer, content, reader],
  );
  return bubble;
}
