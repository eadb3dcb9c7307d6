import { UNREAD_KEY } from "../rows";
import { isAtEnd, type PositionedRow, type ScrollPosition, TOP_INSET } from "./scroll";

/** A scrolled list as it is on the screen. */
export interface ScrollView extends ScrollPosition {
  /** Of its upper edge, from that of the window. */
  readonly top: number;
  /** Whether its end is the end of all there is. */
  readonly isWhole: boolean;
  /** Whether somebody looks at it. */
  readonly attended: boolean;
  /** How far below the upper edge the first unread message belongs. */
  readonly lead: number;
  /** Of all rows, as they are laid out. */
  readonly height: number;
  /** The rows near the screen. */
  readonly rows: readonly PositionedRow[];
  /** Of the very last row. */
  readonly lastKey: string | undefined;
  /** Where any row begins; null where there is none of that key. */
  startOf(key: string): number | null;
  scrollTo(offset: number): void;
}

/** Of the list, on the screen. */
type Edges = Pick<ScrollView, "top" | "viewport">;

type Anchor =
  /** So far above the end, as long as nothing comes in; from then on at it. */
  | { readonly kind: "end"; readonly below: number; readonly lastKey: string | undefined }
  /**
   * The beginning of a row, from the upper edge of the window; where the list went there by itself, also
   * `free` of the list's own edge, which a bar that comes above it moves down.
   */
  | { readonly kind: "row"; readonly key: string; readonly top: number; readonly free?: number };

/** What is nearer than this to where it belongs has not been moved by anybody; in pixels. */
const TOLERANCE = 2;

/**
 * Keeps what somebody reads where it is on the screen, whatever comes in, gets another height or takes
 * room away around it: the end of the list, or else the first row that begins on the screen.
 */
export class ScrollAnchor {
  #anchor: Anchor = { kind: "end", below: 0, lastKey: undefined };
  /** Where the place was among the rows when the list last stood right, and between which edges. */
  #position: number | null = null;
  #edges: Edges = { top: 0, viewport: 0 };

  /** Whether the list follows its end. */
  get atEnd(): boolean {
    return this.#anchor.kind === "end";
  }

  /** Goes to the end, and stays there. */
  toEnd(list: ScrollView): void {
    this.#anchor = endFor(list);
    this.restore(list);
  }

  /**
   * Goes to the line of new messages, or to the end where there is none or all of it fits on the screen.
   * Says, as `keep` does, whether the list stood there already.
   */
  toUnread(list: ScrollView): boolean {
    this.#anchor = list.startOf(UNREAD_KEY) === null ? endFor(list) : unreadDividerOf(list);
    return this.restore(list);
  }

  /** Goes to a row, and puts it where the first unread message would be; says what `keep` does. */
  toRow(key: string, list: ScrollView): boolean {
    this.#anchor = leading(key, list);
    return this.restore(list);
  }

  /** The list stands where it opens. From now on it follows its end, if that is where it is. */
  arrived(list: ScrollView): void {
    if (list.isWhole && isAtEnd(list)) {
      this.#anchor = anchorIn(list);
    }
  }

  /** To be called first whenever the list was scrolled: by the reader, where it stands elsewhere than it was put. */
  scrolled(list: ScrollView): void {
    // The edges may have moved since: that is still to be put right, and is nobody's scrolling.
    const requested = this.#targetOffset(list, this.#edges);
    if (requested === null || Math.abs(requested - list.offset) >= TOLERANCE) {
      this.#anchor = anchorIn(list);
      this.#edges = edgesOf(list);
    }
    this.#position = this.#apply(list);
  }

  /** Call when the virtualizer has scrolled the list. It may have used a stale offset and missed the end. */
  adjusted(): void {
    if (this.atEnd) {
      this.#position = null;
    }
  }

  /** To be called whenever rows have changed. Where the place has not moved among them, this costs next to nothing. */
  rowsChanged(list: ScrollView): void {
    if (this.#apply(list) !== this.#position) {
      this.restore(list);
    }
  }

  /** To be called when anything else has changed, before it is seen; says whether the list stood right. */
  restore(list: ScrollView): boolean {
    if (this.atEnd && !list.attended && this.#leaves(list)) {
      this.#anchor = unreadDividerOf(list);
    }
    this.#edges = edgesOf(list);
    const requested = this.#targetOffset(list, this.#edges);
    if (requested === null) {
      this.#anchor = anchorIn(list);
    }
    this.#position = this.#apply(list);
    if (requested === null || Math.abs(requested - list.offset) < 1) {
      return true;
    }
    list.scrollTo(requested);
    return false;
  }

  /**
   * Whether the line of new messages would be moved up past its place. While nobody looks, the end is
   * followed only till then: what came in is there to be read from its beginning.
   */
  #leaves(list: ScrollView): boolean {
    const start = list.startOf(UNREAD_KEY);
    const place = start === null ? -1 : start - list.lead;
    return place >= list.offset && place < endOf(list);
  }

  #apply(list: ScrollView): number | null {
    return this.#anchor.kind === "end" ? list.height : list.startOf(this.#anchor.key);
  }

  /** Null where what was kept is gone. */
  #targetOffset(list: ScrollView, { top, viewport }: Edges): number | null {
    const place = this.#anchor;
    const end = Math.max(0, list.total - viewport);
    if (place.kind === "end") {
      return list.isWhole ? end - (place.lastKey === list.lastKey ? place.below : 0) : null;
    }
    const start = list.startOf(place.key);
    const below = Math.max(place.top - top, place.free ?? Number.NEGATIVE_INFINITY);
    return start === null ? null : Math.max(0, Math.min(end, start - below));
  }
}

/** Whether there are rows wherever there should be on the screen. */
export function isFilled({ rows, offset, viewport, lastKey }: ScrollView): boolean {
  const first = rows[0];
  const last = rows.at(-1);
  return (
    first !== undefined &&
    last !== undefined &&
    (first.isFirst || first.start <= offset) &&
    (last.key === lastKey || last.end >= offset + viewport)
  );
}

function edgesOf({ top, viewport }: ScrollView): Edges {
  return { top, viewport };
}

function endFor({ lastKey }: ScrollView): Anchor {
  return { kind: "end", below: 0, lastKey };
}

function unreadDividerOf(list: ScrollView): Anchor {
  return leading(UNREAD_KEY, list);
}

function leading(key: string, { top, lead }: ScrollView): Anchor {
  return { kind: "row", key, top: top + lead, free: Math.min(lead, TOP_INSET) };
}

function endOf({ total, viewport }: ScrollPosition): number {
  return Math.max(0, total - viewport);
}

function anchorIn(list: ScrollView): Anchor {
  const { offset, viewport, top, rows } = list;
  const row =
    // The first of all may lose its name or its day when older ones come in above it.
    rows.find(({ start, isFirst }) => !isFirst && start >= offset && start < offset + viewport) ??
    rows.find(({ end }) => end > offset);
  return row === undefined || (list.isWhole && isAtEnd(list))
    ? { kind: "end", below: endOf(list) - offset, lastKey: list.lastKey }
    : { kind: "row", key: row.key, top: top + row.start - offset };
}
