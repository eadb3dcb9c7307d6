import type { Message, Room, TimelineView } from "@kodama/client";

/** The visible messages of a room or a thread. */
export interface Viewport {
  readonly view: Pick<TimelineView, "messages" | "hasBefore">;
  readonly marker: Pick<Room, "readSeq" | "unread">;
  readonly selfId: string;
  /** The oldest and the newest message on screen. */
  readonly oldest: number;
  readonly newest: number;
  /** Changes whenever the list moves other than by scrolling. */
  readonly jump?: unknown;
  readonly attended: boolean;
}

export interface Progress {
  /** How far the read marker may move. */
  readonly readSeq: number;
  /** Whether there are unread messages above the screen that the user has not seen. */
  readonly skipsUnread: boolean;
  /** Whether the user has scrolled here from the first unread message, without a jump or an absence. */
  readonly isReading: boolean;
}

/**
 * Decides how far a list may move its read marker. A marker covers all earlier messages, so it stops
 * before the first unread message that has not been on an attended screen.
 */
export class ReadProgress {
  /** Message IDs, because a restore of the server reuses sequence numbers. */
  readonly #seen = new Set<string>();
  #markerSeq = 0;
  #reading: { readonly jump: unknown } | undefined;

  /** Call for each frame in which the viewport has changed. */
  update({ view, marker, selfId, oldest, newest, jump, attended }: Viewport): Progress {
    const counts = ({ userId, quiet, messageType }: Message) =>
      userId !== selfId && !quiet && messageType !== "deleted";
    const later = view.messages.filter(({ seq }) => seq > marker.readSeq);
    // After a marker has moved back, as with Undo, the user must see its messages again.
    if (marker.readSeq < this.#markerSeq || later.length === 0) {
      this.#seen.clear();
      this.#reading = undefined;
    }
    this.#markerSeq = marker.readSeq;
    // The count can be outdated, so only an exact match shows that all unread messages are loaded.
    const isFirstMissing =
      view.hasBefore &&
      (view.messages[0]?.seq ?? 0) > marker.readSeq + 1 &&
      later.filter(counts).length !== marker.unread;
    let firstUnseen = isFirstMissing ? 0 : undefined;
    let { readSeq } = marker;
    for (const message of later) {
      const { seq, messageId } = message;
      if (attended && seq >= oldest && seq <= newest) {
        this.#seen.add(messageId);
      }
      if (!this.#seen.has(messageId)) {
        firstUnseen ??= counts(message) ? seq : undefined;
      } else if (firstUnseen === undefined) {
        readSeq = seq;
      }
    }
    const skipsUnread = (firstUnseen ?? oldest) < oldest;
    const isReading =
      attended && (!skipsUnread || (!!this.#reading && this.#reading.jump === jump));
    this.#reading = isReading ? { jump } : undefined;
    return { readSeq, skipsUnread, isReading };
  }
}
