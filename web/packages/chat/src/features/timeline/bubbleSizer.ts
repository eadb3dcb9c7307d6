import { createContext, useContext, useLayoutEffect, useRef } from "react";

/** Elements that scroll or have a frame. Bubbles that contain them are not resized. */
const FIXED_WIDTH = "pre, table, figure, img";

/**
 * Shrinks bubbles to the width of their longest line, because wrapped text otherwise fills the
 * maximum width. Each batch is measured first and then resized, so the browser lays out the page
 * only once.
 */
export class BubbleSizer {
  readonly #bubbles = new Set<HTMLElement>();
  #fresh: HTMLElement[] = [];

  /** Returns a function that unregisters the bubble. */
  add(bubble: HTMLElement): () => void {
    this.#bubbles.add(bubble);
    this.#fresh.push(bubble);
    if (this.#fresh.length === 1) {
      // Runs after React's commit and before paint.
      queueMicrotask(() => this.#fit(this.#fresh.splice(0)));
    }
    return () => this.#bubbles.delete(bubble);
  }

  /** Resizes all bubbles after the available width has changed. */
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

/** Returns the fitted width, or null if the bubble needs no resizing. */
function fittedWidth(bubble: HTMLElement): number | null {
  if (!bubble.isConnected || bubble.querySelector(FIXED_WIDTH)) {
    return null;
  }
  const lines = linesOf(bubble);
  // The text's direction may differ from the page's.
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
  // Adds a pixel, because a line that ends exactly at the edge may wrap.
  return width + 1 < box.width - 1 ? width + 1 : null;
}

/** Returns the rectangles of all text fragments. */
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

/** Provides the list's bubble sizer. Null in the column layout. */
export const BubbleSizerContext = createContext<BubbleSizer | null>(null);

/** Registers a bubble for sizing, and again when its content or the Markdown parser changes. */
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
