import { readStorage, writeStorage } from "@kodama/ui/browser";

/** What the user has read in one room and the server has not confirmed. */
export interface Pending {
  /** The room's read marker, or 0. */
  seq: number;
  /** Read markers by the `seq` of the thread's first message. */
  threads: Record<string, number>;
  /** By the same key: the reply that the user marked as unread, before any read in `threads`. */
  unreadReplies?: Record<string, number>;
  /** By the `seq` of a seen mention: whether the room itself shows the message. */
  mentions: Record<string, boolean>;
}

/** Whether an entry has more than the room's marker, which the live connection sends. */
export function needsRequest({ threads, unreadReplies, mentions }: Pending): boolean {
  return Object.keys({ ...threads, ...unreadReplies, ...mentions }).length > 0;
}

/** Returns the stored entries of all tabs, by room. */
export function loadPending(storageKey: string): Record<string, Pending> {
  try {
    return { ...JSON.parse(readStorage(storageKey) ?? "{}") };
  } catch {
    return {};
  }
}

/** Stores a room's entry beside those of other tabs, or removes it if it is empty. */
export function storePending(storageKey: string, roomId: string, pending: Pending): void {
  const entry = needsRequest(pending) || pending.seq > 0 ? pending : undefined;
  writeStorage(storageKey, JSON.stringify({ ...loadPending(storageKey), [roomId]: entry }));
}
