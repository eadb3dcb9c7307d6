/** The scroll position of a list, in pixels. */
export interface ScrollPosition {
  readonly offset: number;
  readonly viewport: number;
  readonly total: number;
}

/** Within this distance of the end, the list follows new messages. */
export const END_THRESHOLD = 80;

/** The next page is requested this many screens before the last loaded message. */
const SCREENS_AHEAD = 2;

export function distanceFromEnd({ offset, viewport, total }: ScrollPosition): number {
  return Math.max(0, total - viewport - offset);
}

export function isAtEnd(position: ScrollPosition): boolean {
  return distanceFromEnd(position) <= END_THRESHOLD;
}

/** The height that the floating date label covers at the top of the list. */
export const TOP_INSET = 36;

/**
 * Returns the offset from the top at which to show the first unread message: a third of the height,
 * so that its context is visible. On phones it is at the top, just below the floating date label.
 */
export function leadOf(viewport: number, isPhone: boolean): number {
  return isPhone ? TOP_INSET : Math.round(viewport / 3);
}

/**
 * A list that has just opened at `openedAt` waits until the user has scrolled halfway to its top,
 * so that opening near the first loaded message takes no second request.
 */
export function shouldLoadBefore(
  { offset, viewport }: ScrollPosition,
  openedAt = Number.POSITIVE_INFINITY,
): boolean {
  return offset < Math.min(viewport * SCREENS_AHEAD, openedAt / 2 + TOP_INSET);
}

export function shouldLoadAfter(position: ScrollPosition): boolean {
  return distanceFromEnd(position) < position.viewport * SCREENS_AHEAD;
}

/** A row and its position in the list. */
export interface PositionedRow {
  readonly key: string;
  /**
   * Whether this is the very first row, which may lose its author name or date when older rows
   * load.
   */
  readonly isFirst: boolean;
  readonly start: number;
  readonly end: number;
  /** Absent unless the row is a stored message. */
  readonly seq?: number | undefined;
}

/**
 * Returns the newest visible message: its bottom is in the viewport, or it fills the viewport.
 * Returns null if there is none. Rows must be ascending.
 */
export function newestInView(
  rows: readonly PositionedRow[],
  position: ScrollPosition,
): number | null {
  const top = position.offset;
  const bottom = position.offset + position.viewport;
  for (let i = rows.length - 1; i >= 0; i--) {
    const row = rows[i];
    if (row?.seq === undefined) {
      continue;
    }
    const endInView = row.end <= bottom + 1 && row.end > top;
    const fillsView = row.start <= top && row.end >= bottom;
    if (endInView || fillsView) {
      return row.seq;
    }
  }
  return null;
}
