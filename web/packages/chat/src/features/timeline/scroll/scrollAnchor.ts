import { UNREAD_KEY } from "../rows";
import { isAtEnd, leadOf, type PositionedRow, type ScrollPosition, TOP_INSET } from "./scroll";

/** The on-screen geometry of a scrollable list. */
export interface ScrollView extends ScrollPosition {
  /** The distance from the top of the window to the top of the list. */
  readonly top: number;
  /** Whether the list ends with the room's latest message. */
  readonly isWhole: boolean;
  /** Whether the page is in the foreground. */
  readonly attended: boolean;
  /** The distance from the top of the list at which to show the first unread message. */
  readonly lead: number;
  /** The total height of all rows. */
  readonly height: number;
  /** The rows in and near the viewport. */
  readonly rows: readonly PositionedRow[];
  /** The key of the last row. */
  readonly lastKey: string | undefined;
  /** The newest loaded message, or 0. */
  readonly lastSeq: number;
  /** Returns the first message of another user after `seq`. */
  incomingAfter(seq: number): { readonly key: string; readonly seq: number } | undefined;
  /** Returns a row's offset, or null if there is no row with this key. */
  startOf(key: string): number | null;
  scrollTo(offset: number): void;
}

/** The position and height of the list's viewport. */
type Edges = Pick<ScrollView, "top" | "viewport">;

type Anchor =
  /** Anchored `below` pixels above the end until a row is appended, then at the end. */
  | {
      readonly kind: "end";
      readonly below: number;
      readonly lastKey: string | undefined;
      /** The row of a link that opened the list at its end, and the list's height at that time. */
      readonly link?: { readonly key: string; readonly height: number };
    }
  /**
   * Anchored to a row's top, measured from the top of the window. After a programmatic scroll,
   * `free` is the minimum gap to the list's top edge, which moves down when a bar appears above it.
   */
  | {
      readonly kind: "row";
      readonly key: string;
      readonly top: number;
      readonly free?: number;
      readonly stoppedAt?: number | undefined;
      readonly isLinked?: boolean;
    };

/** A deviation below this many pixels does not count as user scrolling. */
const TOLERANCE = 2;
/** The space for the unread divider above the message at which the list stops, in pixels. */
const DIVIDER_HEIGHT = 40;

/**
 * Keeps the reading position fixed on screen when rows are inserted or resized, or the viewport
 * changes. The anchor is the end of the list, or else the first row that starts in the viewport.
 */
export class ScrollAnchor {
  #anchor: Anchor = { kind: "end", below: 0, lastKey: undefined };
  /** The anchor's offset and the viewport edges when the position was last correct. */
  #position: number | null = null;
  #edges: Edges = { top: 0, viewport: 0 };
  /** While the list follows its end, only the messages up to this one may scroll out of view. */
  #passedSeq = Number.POSITIVE_INFINITY;

  /** Counts the moves that skip rows, as scrolling does not. */
  jumps = 0;

  /** Whether the list follows its end. */
  get atEnd(): boolean {
    return this.#anchor.kind === "end";
  }

  /** The unseen message at which the list has stopped following its end, until it moves again. */
  get stoppedAt(): number | undefined {
    return this.#anchor.kind === "row" ? this.#anchor.stoppedAt : undefined;
  }

  /** Lets the messages up to `seq` scroll out of view, because the user has seen them. */
  pass(seq: number): void {
    this.#passedSeq = Math.max(this.#passedSeq, seq);
  }

  /** Scrolls to the end and follows it. */
  toEnd(list: ScrollView): void {
    this.jumps += Number(!this.atEnd);
    this.#passedSeq = list.lastSeq;
    this.#anchor = endFor(list);
    this.restore(list);
  }

  /**
   * Scrolls to the unread divider, or to the end if there is none or all unread messages fit.
   * Returns whether the list was already there.
   */
  toUnread(list: ScrollView): boolean {
    this.#passedSeq = list.lastSeq;
    this.#anchor = list.startOf(UNREAD_KEY) === null ? endFor(list) : leading(UNREAD_KEY, list);
    return this.restore(list);
  }

  /**
   * Scrolls a row to `top` pixels below the top of the list, by default to the position used for the
   * first unread message. Returns whether the list was already there.
   */
  toRow(key: string, list: ScrollView, top?: number): boolean {
    this.jumps++;
    // On a phone, the bar for skipped unread messages would cover a row at the top.
    const lead = list.startOf(UNREAD_KEY) === null ? list.lead : leadOf(list.viewport, false);
    this.#anchor =
      top === undefined
        ? { ...leading(key, { top: list.top, lead }), isLinked: true }
        : { kind: "row", key, top: list.top + top, free: top };
    return this.restore(list);
  }

  /**
   * Call once the list has reached its initial position. If that is the end, the list follows it
   * from then on.
   */
  arrived(list: ScrollView): void {
    const before = this.#anchor;
    if (list.isWhole && isAtEnd(list)) {
      this.#anchorInPlace(list);
      if (before.kind === "row" && before.isLinked && this.#anchor.kind === "end") {
        this.#anchor = { ...this.#anchor, link: { key: before.key, height: list.height } };
      }
    }
  }

  /**
   * Call first on every scroll event. An offset other than the expected one means that the user
   * scrolled.
   */
  scrolled(list: ScrollView): void {
    const isResized = this.#edges.viewport > 0 && list.viewport !== this.#edges.viewport;
    if (this.atEnd && list.isWhole && isResized) {
      // A composer that shrinks and grows within one frame makes the browser move the list.
      this.restore(list);
      return;
    }
    // Uses the previous edges: a viewport change still needs correcting and is not user scrolling.
    const requested = this.#targetOffset(list, this.#edges);
    if (requested === null || Math.abs(requested - list.offset) >= TOLERANCE) {
      this.#anchorInPlace(list);
      this.#edges = edgesOf(list);
    }
    this.#position = this.#apply(list);
  }

  /**
   * Call when the virtualizer has scrolled the list. It may have used a stale offset, and missed the end
   * or the message at which the list has stopped. It also follows the end away from a linked message.
   */
  adjusted(): void {
    if (this.#anchor.kind === "end" || this.#anchor.stoppedAt || this.#anchor.isLinked) {
      this.#position = null;
    }
  }

  /** Call whenever the rows change. Cheap if the anchor's offset is unchanged. */
  rowsChanged(list: ScrollView): void {
    if (this.#apply(list) !== this.#position) {
      this.restore(list);
    }
  }

  /**
   * Call before paint after any other change. Returns whether the position was already correct.
   */
  restore(list: ScrollView): boolean {
    if (this.atEnd) {
      this.#stopAtUnseen(list);
      this.#stopAtLink(list);
    }
    this.#edges = edgesOf(list);
    const requested = this.#targetOffset(list, this.#edges);
    if (requested === null) {
      this.jumps += Number(!this.atEnd);
      this.#anchorInPlace(list);
    }
    this.#position = this.#apply(list);
    if (requested === null || Math.abs(requested - list.offset) < 1) {
      return true;
    }
    list.scrollTo(requested);
    return false;
  }

  #anchorInPlace(list: ScrollView): void {
    if (!this.atEnd || this.#passedSeq === Number.POSITIVE_INFINITY) {
      // A further page of history is not a batch of new messages.
      this.#passedSeq = list.isWhole ? list.lastSeq : Number.POSITIVE_INFINITY;
    }
    this.#anchor = anchorIn(list);
  }

  /** Stops following the end if growing rows would push a linked message out of view. */
  #stopAtLink(list: ScrollView): void {
    const end = this.#anchor;
    if (end.kind === "end" && end.link && end.lastKey === list.lastKey) {
      const { key, height } = end.link;
      if (list.height > height && (list.startOf(key) ?? list.height) < endOf(list)) {
        this.#anchor = leading(key, list);
      }
    }
  }

  /** Stops following the end if that would scroll past a message that the user has not seen. */
  #stopAtUnseen(list: ScrollView): void {
    const unseen = list.incomingAfter(this.#passedSeq);
    if (!list.attended && this.#leaves(list)) {
      this.#anchor = leading(UNREAD_KEY, list, unseen?.seq);
    } else if (
      unseen &&
      unseen.seq < list.lastSeq &&
      (list.startOf(unseen.key) ?? 0) < endOf(list)
    ) {
      const lead = list.lead + DIVIDER_HEIGHT;
      this.#anchor = leading(unseen.key, { top: list.top, lead }, unseen.seq);
    }
  }

  /**
   * Whether following the end would move the unread divider above its target position. In the
   * background the list stops there, so that the user can read the new messages from the start.
   */
  #leaves(list: ScrollView): boolean {
    const start = list.startOf(UNREAD_KEY);
    const place = start === null ? -1 : start - list.lead;
    return place >= list.offset && place < endOf(list);
  }

  #apply(list: ScrollView): number | null {
    return this.#anchor.kind === "end" ? list.height : list.startOf(this.#anchor.key);
  }

  /** Returns the scroll offset that restores the anchor, or null if the anchor is gone. */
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

/** Whether the rendered rows cover the whole viewport. */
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

function leading(
  key: string,
  { top, lead }: Pick<ScrollView, "top" | "lead">,
  stoppedAt?: number,
): Extract<Anchor, { kind: "row" }> {
  return { kind: "row", key, top: top + lead, free: Math.min(lead, TOP_INSET), stoppedAt };
}

function endOf({ total, viewport }: ScrollPosition): number {
  return Math.max(0, total - viewport);
}

function anchorIn(list: ScrollView): Anchor {
  const { offset, viewport, top, rows } = list;
  const row =
    // Skips the very first row, which may lose its author name or date when older rows load above
    // it.
    rows.find(({ start, isFirst }) => !isFirst && start >= offset && start < offset + viewport) ??
    rows.find(({ end }) => end > offset);
  return row === undefined || (list.isWhole && isAtEnd(list))
    ? { kind: "end", below: endOf(list) - offset, lastKey: list.lastKey }
    : { kind: "row", key: row.key, top: top + row.start - offset };
}
