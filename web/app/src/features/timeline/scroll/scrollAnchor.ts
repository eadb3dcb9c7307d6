import { NEW } from "../rows";
import { FREE, isAtEnd, type PlacedRow, type ScrollPosition } from "./scroll";

/** A scrolled list as it is on the screen. */
export interface ListOnScreen extends ScrollPosition {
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
  readonly rows: readonly PlacedRow[];
  /** Of the very last row. */
  readonly lastKey: string | undefined;
  /** Where any row begins; null where there is none of that key. */
  startOf(key: string): number | null;
  scrollTo(offset: number): void;
}

/** Of the list, on the screen. */
type Edges = Pick<ListOnScreen, "top" | "viewport">;

type Place =
  /** So far above the end, as long as nothing comes in; from then on at it. */
  | { readonly kind: "end"; readonly below: number; readonly lastKey: string | undefined }
  /**
   * The beginning of a row, from the upper edge of the window; where the list went there by itself, also
   * `free` of the list's own edge, which a bar that comes above it moves down.
   */
  | { readonly kind: "row"; readonly key: string; readonly top: number; readonly free?: number };

/** What is nearer than this to where it belongs has not been moved by anybody; in pixels. */
const STILL = 2;

/**
 * Keeps what somebody reads where it is on the screen, whatever comes in, gets another height or takes
 * room away around it: the end of the list, or else the first row that begins on the screen.
 */
export class Keeper {
  #place: Place = { kind: "end", below: 0, lastKey: undefined };
  /** Where the place was among the rows when the list last stood right, and between which edges. */
  #laid: number | null = null;
  #edges: Edges = { top: 0, viewport: 0 };

  /** Whether the list follows its end. */
  get atEnd(): boolean {
    return this.#place.kind === "end";
  }

  /** Goes to the end, and stays there. */
  toEnd(list: ListOnScreen): void {
    this.#place = endFor(list);
    this.keep(list);
  }

  /**
   * Goes to the line of new messages, or to the end where there is none or all of it fits on the screen.
   * Says, as `keep` does, whether the list stood there already.
   */
  toNew(list: ListOnScreen): boolean {
    this.#place = list.startOf(NEW) === null ? endFor(list) : newLine(list);
    return this.keep(list);
  }

  /** Goes to a row, and puts it where the first unread message would be; says what `keep` does. */
  toRow(key: string, list: ListOnScreen): boolean {
    this.#place = leading(key, list);
    return this.keep(list);
  }

  /** The list stands where it opens. From now on it follows its end, if that is where it is. */
  arrived(list: ListOnScreen): void {
    if (list.isWhole && isAtEnd(list)) {
      this.#place = placeIn(list);
    }
  }

  /** To be called first whenever the list was scrolled: by the reader, where it stands elsewhere than it was put. */
  scrolled(list: ListOnScreen): void {
    // The edges may have moved since: that is still to be put right, and is nobody's scrolling.
    const wanted = this.#wanted(list, this.#edges);
    if (wanted === null || Math.abs(wanted - list.offset) >= STILL) {
      this.#place = placeIn(list);
      this.#edges = edgesOf(list);
    }
    this.#laid = this.#lay(list);
  }

  /** Call when the virtualizer has scrolled the list. It may have used a stale offset and missed the end. */
  adjusted(): void {
    if (this.atEnd) {
      this.#laid = null;
    }
  }

  /** To be called whenever rows have changed. Where the place has not moved among them, this costs next to nothing. */
  rowsChanged(list: ListOnScreen): void {
    if (this.#lay(list) !== this.#laid) {
      this.keep(list);
    }
  }

  /** To be called when anything else has changed, before it is seen; says whether the list stood right. */
  keep(list: ListOnScreen): boolean {
    if (this.atEnd && !list.attended && this.#leaves(list)) {
      this.#place = newLine(list);
    }
    this.#edges = edgesOf(list);
    const wanted = this.#wanted(list, this.#edges);
    if (wanted === null) {
      this.#place = placeIn(list);
    }
    this.#laid = this.#lay(list);
    if (wanted === null || Math.abs(wanted - list.offset) < 1) {
      return true;
    }
    list.scrollTo(wanted);
    return false;
  }

  /**
   * Whether the line of new messages would be moved up past its place. While nobody looks, the end is
   * followed only till then: what came in is there to be read from its beginning.
   */
  #leaves(list: ListOnScreen): boolean {
    const start = list.startOf(NEW);
    const place = start === null ? -1 : start - list.lead;
    return place >= list.offset && place < endOf(list);
  }

  #lay(list: ListOnScreen): number | null {
    return this.#place.kind === "end" ? list.height : list.startOf(this.#place.key);
  }

  /** Null where what was kept is gone. */
  #wanted(list: ListOnScreen, { top, viewport }: Edges): number | null {
    const place = this.#place;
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
export function isFilled({ rows, offset, viewport, lastKey }: ListOnScreen): boolean {
  const first = rows[0];
  const last = rows.at(-1);
  return (
    first !== undefined &&
    last !== undefined &&
    (first.isFirst || first.start <= offset) &&
    (last.key === lastKey || last.end >= offset + viewport)
  );
}

function edgesOf({ top, viewport }: ListOnScreen): Edges {
  return { top, viewport };
}

function endFor({ lastKey }: ListOnScreen): Place {
  return { kind: "end", below: 0, lastKey };
}

function newLine(list: ListOnScreen): Place {
  return leading(NEW, list);
}

function leading(key: string, { top, lead }: ListOnScreen): Place {
  return { kind: "row", key, top: top + lead, free: Math.min(lead, FREE) };
}

function endOf({ total, viewport }: ScrollPosition): number {
  return Math.max(0, total - viewport);
}

function placeIn(list: ListOnScreen): Place {
  const { offset, viewport, top, rows } = list;
  const row =
    // The first of all may lose its name or its day when older ones come in above it.
    rows.find(({ start, isFirst }) => !isFirst && start >= offset && start < offset + viewport) ??
    rows.find(({ end }) => end > offset);
  return row === undefined || (list.isWhole && isAtEnd(list))
    ? { kind: "end", below: endOf(list) - offset, lastKey: list.lastKey }
    : { kind: "row", key: row.key, top: top + row.start - offset };
}
