/** A rendered message. */
export interface ActiveMessage {
  readonly element: HTMLElement;
  readonly seq: number;
  /** Whether the list has no space for the toolbar above it. */
  readonly isHigh: boolean;
}

const BAR_HEIGHT = 32;
export const MESSAGE = "[role=log] article[data-seq]";

/**
 * Returns the message that contains the target, if it is inside the pane that matches the selector.
 */
export function messageAt(target: EventTarget | null, part: string): ActiveMessage | null {
  const element =
    target instanceof Element && target.closest(part) ? target.closest<HTMLElement>(MESSAGE) : null;
  const list = element?.closest("[role=log]");
  if (!element || !list) {
    return null;
  }
  const above = element.getBoundingClientRect().top - list.getBoundingClientRect().top;
  return { element, seq: Number(element.dataset["seq"]), isHigh: above < BAR_HEIGHT };
}
