/** Within this distance of the bottom, the list scrolls to show new messages. */
const NEAR_END_PX = 40;

/** Keeps the scroll position while the list is rendered again. Messages have the attribute `data-seq`. */
export class Scroller {
  readonly #element: HTMLElement;

  constructor(element: HTMLElement) {
    this.#element = element;
  }

  get items(): HTMLElement[] {
    return [...this.#element.querySelectorAll<HTMLElement>("[data-seq]")];
  }

  toEnd(): void {
    this.#element.scrollTop = this.#element.scrollHeight;
  }

  /** A list at its end follows it, but not past the message `stopSeq`. Any other list stays in place. */
  keepPosition(render: () => void, stopSeq: number | undefined): void {
    const element = this.#element;
    const wasAtEnd = element.scrollHeight - element.scrollTop - element.clientHeight < NEAR_END_PX;
    const anchor = wasAtEnd
      ? undefined
      : this.items.findLast((item) => this.#topOf(item) < element.clientHeight);
    const top = anchor ? this.#topOf(anchor) : 0;
    render();
    const target = element.querySelector(`[data-seq="${anchor?.dataset["seq"] ?? stopSeq}"]`);
    if (target) {
      element.scrollTop += this.#topOf(target) - top;
    } else {
      this.toEnd();
    }
  }

  #topOf(item: Element): number {
    return item.getBoundingClientRect().top - this.#element.getBoundingClientRect().top;
  }
}
