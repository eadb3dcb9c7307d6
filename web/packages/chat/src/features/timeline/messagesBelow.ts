import type { Room, TimelineView } from "@kodama/client";

/**
 * Counts the messages of other users after `seq` in a view without thread-only replies. Of the
 * messages that are not loaded, only the unread ones are known, so the count can be a lower bound.
 */
export function countMessagesBelow(
  { messages, hasAfter }: Pick<TimelineView, "messages" | "hasAfter">,
  { readSeq, unread }: Pick<Room, "readSeq" | "unread">,
  selfId: string,
  seq: number,
): { readonly count: number; readonly isExact: boolean } {
  const incoming = messages.filter(
    ({ userId, messageType }) => userId !== selfId && messageType !== "deleted",
  );
  const countAfter = (after: number) => incoming.filter((message) => message.seq > after).length;
  if (!hasAfter) {
    return { count: countAfter(seq), isExact: true };
  }
  const [first = 0, last = 0] = [messages[0]?.seq, messages.at(-1)?.seq];
  // Unread messages can also be missing above the loaded ones.
  const unloaded = first <= readSeq + 1 ? Math.max(0, unread - countAfter(readSeq)) : 0;
  return {
    count: countAfter(seq) + unloaded,
    isExact: first <= readSeq + 1 && readSeq <= last,
  };
}
