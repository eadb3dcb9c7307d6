/** Closer to the bottom than this counts as being there; in pixels. */
const END_THRESHOLD = 80;
/** A reply counts as seen once this much of it is on screen: its author and first line; in pixels. */
const MIN_VISIBLE_HEIGHT = 48;

/**
 * Keeps the scroll position of a thread while its content changes: at the end if it is there, and
 * otherwise at the reply that is being read.
 */
export class ThreadScroll {
  readonly #list: HTMLElement;
  readonly #rootSeq: number;
  /** Whether newer replies exist than the loaded ones, so that the bottom is not the end. */
  hasAfter = false;
  /** The first new reply that the user has not seen. The list does not follow its end past it. */
  unseenSeq: number | undefined;
  #atEnd = false;
  #scrollTop = 0;
  #anchor: HTMLElement | undefined;
  #anchorTop = 0;

  constructor(list: HTMLElement, rootSeq: number) {
    this.#list = list;
    this.#rootSeq = rootSeq;
  }

  get atEnd(): boolean {
    return this.#atEnd;
  }

  /** The pixels of content below the screen. */
  get below(): number {
    const { scrollHeight, clientHeight, scrollTop } = this.#list;
    return scrollHeight - clientHeight - scrollTop;
  }

  /** The `seq` of each reply on screen, ascending. */
  get seen(): readonly number[] {
    return this.#repliesOnScreen().map((reply) => Number(reply.dataset["seq"]));
  }

  toEnd(): void {
    this.#list.scrollTop = this.#list.scrollHeight;
    this.#measure();
  }

  /** The reply in the middle of those on screen, and its distance from the top of the screen. */
  get middle(): { readonly seq: number; readonly top: number } | undefined {
    const replies = this.#repliesOnScreen();
    const reply = replies[replies.length >> 1];
    return (
      reply && { seq: Number(reply.dataset["seq"]), top: this.#topOf(reply) - this.#list.scrollTop }
    );
  }

  /** Scrolls an element to a distance from the top, by default to the middle if it fits on the screen. */
  to(element: HTMLElement, top?: number): void {
    const space = this.#list.clientHeight - element.offsetHeight;
    this.#list.scrollTop = this.#topOf(element) - (top ?? Math.max(0, space / 2));
    this.#anchor = element;
    this.#measure();
  }

  /** Call after a scroll event and after any change of the content or its size. */
  update(): void {
    const list = this.#list;
    if (this.#atEnd && !this.hasAfter && list.scrollTop >= this.#scrollTop) {
      this.#followEnd();
    } else if (this.#anchor?.isConnected) {
      const shift = this.#topOf(this.#anchor) - this.#anchorTop;
      // Setting the position needlessly would stop momentum scrolling.
      if (Math.abs(shift) >= 1) {
        list.scrollTop += shift;
      }
    }
    this.#measure();
  }

  #followEnd(): void {
    const list = this.#list;
    const unseen = list.querySelector<HTMLElement>(`article[data-seq="${this.unseenSeq}"]`);
    const isSkipped = unseen && this.#topOf(unseen) < list.scrollHeight - list.clientHeight;
    // The distance leaves space for the unread line, and ends the following.
    list.scrollTop = isSkipped ? this.#topOf(unseen) - END_THRESHOLD - 1 : list.scrollHeight;
  }

  #measure(): void {
    const onScreen = this.#repliesOnScreen();
    // A reply that starts above the screen would push the others down when it gets a link preview.
    const starting = onScreen.filter((reply) => this.#topOf(reply) >= this.#list.scrollTop - 1);
    const replies = starting.length > 0 ? starting : onScreen;
    this.#anchor = replies.find((reply) => reply === this.#anchor) ?? replies[0];
    this.#anchorTop = this.#anchor ? this.#topOf(this.#anchor) : 0;
    this.#scrollTop = this.#list.scrollTop;
    this.#atEnd = !this.hasAfter && this.below < END_THRESHOLD;
  }

  /** The distance from the top of the content, which scrolling does not change. */
  #topOf(element: HTMLElement): number {
    const list = this.#list;
    return element.getBoundingClientRect().top - list.getBoundingClientRect().top + list.scrollTop;
  }

  #repliesOnScreen(): readonly HTMLElement[] {
    const screen = this.#list.getBoundingClientRect();
    const replies = this.#list.querySelectorAll<HTMLElement>(
      `article[data-seq]:not([data-seq="${this.#rootSeq}"])`,
    );
    return [...replies].filter((reply) => {
      const { top, bottom } = reply.getBoundingClientRect();
      return bottom > screen.top && Math.min(top + MIN_VISIBLE_HEIGHT, bottom) <= screen.bottom + 1;
    });
  }
}
