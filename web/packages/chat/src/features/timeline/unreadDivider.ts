/**
 * The messages behind the unread divider of an open room: those that were unread when it opened, or
 * that arrived while the user was not watching. The divider stays until the user leaves the room.
 * Once all its messages are read, it moves to the next message that arrives unwatched.
 */
export interface NewMessages {
  /** The divider precedes this `seq`. */
  readonly since: number;
  readonly count: number;
}

export type UnreadDividerState = NewMessages | null;

export type UnreadDividerEvent =
  | { readonly kind: "opened"; readonly readSeq: number; readonly unread: number }
  | {
      /** A message from another user arrived. */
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
