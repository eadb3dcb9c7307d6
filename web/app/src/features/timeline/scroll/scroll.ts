/** Where a scrolled list stands, in pixels. */
export interface ScrollPosition {
  readonly offset: number;
  readonly viewport: number;
  readonly total: number;
}

/** Nearer to the end than this counts as being there: new messages are followed. */
export const END_THRESHOLD = 80;

/** More messages are asked for this many screens before the reader comes to the last one there is. */
const SCREENS_AHEAD = 2;

export function distanceFromEnd({ offset, viewport, total }: ScrollPosition): number {
  return Math.max(0, total - viewport - offset);
}

export function isAtEnd(position: ScrollPosition): boolean {
  return distanceFromEnd(position) <= END_THRESHOLD;
}

/** How much is taken at the top of the list by the day that floats there. */
export const TOP_INSET = 36;

/**
 * How far below the top of the list the first unread message belongs: a third of the height, so that
 * one sees what it follows on; on a phone, where little fits, at the top, just below the day that floats there.
 */
export function leadOf(viewport: number, isPhone: boolean): number {
  return isPhone ? TOP_INSET : Math.round(viewport / 3);
}

export function shouldLoadBefore({ offset, viewport }: ScrollPosition): boolean {
  return offset < viewport * SCREENS_AHEAD;
}

export function shouldLoadAfter(position: ScrollPosition): boolean {
  return distanceFromEnd(position) < position.viewport * SCREENS_AHEAD;
}

/** A row as it lies in the list. */
export interface PositionedRow {
  readonly key: string;
  /** Of all; it may lose its name or its day when older ones come in above it. */
  readonly isFirst: boolean;
  readonly start: number;
  readonly end: number;
  /** Absent for what is no message of the room. */
  readonly seq?: number | undefined;
}

/**
 * The newest message that the reader has in view: its end is on the screen, or it is taller than
 * the screen and fills it. Null when none is. Rows ascend.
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
