/**
 * The messages that the "new messages" line announces, while a room is open: those that were unread when
 * the room was opened, or that arrived while nobody was looking. The line stays until the room is left;
 * once all of it has been read, it moves to what comes in while nobody looks.
 */
export interface NewMessages {
  /** The line stands before this `seq`. */
  readonly since: number;
  readonly count: number;
}

export type UnreadDividerState = NewMessages | null;

export type UnreadDividerEvent =
  | { readonly kind: "opened"; readonly readSeq: number; readonly unread: number }
  | {
      /** Somebody else's message came in. */
      readonly kind: "message";
      readonly seq: number;
      /** Whether the window had the focus and showed the end of the room. */
      readonly attended: boolean;
      readonly readSeq: number;
    };

export function nextUnreadDivider(
  line: UnreadDividerState,
  event: UnreadDividerEvent,
): UnreadDividerState {
  if (event.kind === "opened") {
    const { readSeq, unread } = event;
    return unread > 0 ? { since: readSeq + 1, count: unread } : null;
  }
  if (event.attended) {
    return line;
  }
  const isOver = line === null || line.since + line.count - 1 <= event.readSeq;
  return isOver ? { since: event.seq, count: 1 } : { ...line, count: line.count + 1 };
}
