import type { Room, TimelineView } from "@kodama/client";

/** What a room or a thread shows. */
export interface Viewport {
  readonly view: Pick<TimelineView, "messages" | "hasBefore">;
  readonly marker: Pick<Room, "readSeq" | "unread">;
  readonly selfId: string;
  /** The oldest message on screen. */
  readonly oldest: number;
  /** Changes whenever the list moves other than by scrolling. */
  readonly jump: unknown;
  readonly attended: boolean;
}

/**
 * Decides whether a list may move its read marker. A marker covers all earlier messages, so it moves
 * only if the user has scrolled here from the first unread message, without a jump or an absence.
 */
export class ReadProgress {
  #reading: { readonly jump: unknown; readonly readSeq: number } | undefined;

  /** Returns whether there are unread messages above the screen that the user has not passed. */
  skipsUnread({ view, marker, selfId, oldest, jump, attended }: Viewport): boolean {
    const unread = view.messages.filter(
      ({ seq, userId, quiet, messageType }) =>
        seq > marker.readSeq && userId !== selfId && !quiet && messageType !== "deleted",
    );
    const isFirstMissing =
      view.hasBefore &&
      (view.messages[0]?.seq ?? 0) > marker.readSeq + 1 &&
      unread.length < marker.unread;
    // A marker that moved back, as after Undo, also ends the reading.
    const before = this.#reading;
    const isReading =
      attended && !!before && before.jump === jump && before.readSeq <= marker.readSeq;
    const skips =
      marker.unread > 0 && (isFirstMissing || (!isReading && (unread[0]?.seq ?? oldest) < oldest));
    this.#reading = attended && !skips ? { jump, readSeq: marker.readSeq } : undefined;
    return skips;
  }
}
