import { activityOf, type Chat } from "@kodama/chat";
import type { FollowedThread, Room } from "@kodama/client";

// A room's `unread` and `lastMessage` omit thread replies, which the web app lists in its inbox. The
// components have no inbox, so they add the replies of the followed threads to each room.

/** The loaded followed threads of each room, most recent reply first. */
export type ThreadsByRoom = ReadonlyMap<string, readonly FollowedThread[]>;

export function byRoom(threads: readonly FollowedThread[]): ThreadsByRoom {
  const grouped = new Map<string, FollowedThread[]>();
  for (const thread of threads) {
    const { roomId } = thread.message;
    grouped.set(roomId, [...(grouped.get(roomId) ?? []), thread]);
  }
  return grouped;
}

/** Counts a room's unread replies. An unread thread that is not loaded counts as one. */
export function countReplies(room: Room, threads: readonly FollowedThread[] = []): number {
  const unread = threads.filter(({ unread }) => unread > 0);
  const notLoaded = Math.max(0, (room.unreadThreads ?? 0) - unread.length);
  return unread.reduce((sum, thread) => sum + thread.unread, notLoaded);
}

/** Counts a room's unread messages and replies. */
export function countUnread(
  { inlinesReplies }: Chat,
  room: Room,
  threads: readonly FollowedThread[] = [],
): number {
  const { unread, lastMessage, lastSeq, readSeq } = room;
  // A reply that was also sent to the room is in both counts.
  const isCountedTwice =
    unread > 0 &&
    threads.some(
      (thread) => thread.unread > 0 && thread.message.replies?.lastSeq === lastMessage?.seq,
    );
  const count = unread + countReplies(room, threads) - Number(isCountedTwice);
  return inlinesReplies ? Math.min(count, Math.max(0, lastSeq - readSeq)) : count;
}

/** Returns the summary of a room's latest thread, if its last reply is newer than the room's last message. */
export function newerReplies(room: Room, threads: readonly FollowedThread[] = []) {
  const replies = threads[0]?.message.replies;
  return replies?.count && replies.lastSeq > (room.lastMessage?.seq ?? 0) ? replies : undefined;
}

/** Sorts rooms by their latest message or reply, newest first. */
export function byLatestActivity(rooms: readonly Room[], threads: ThreadsByRoom): readonly Room[] {
  const timeOf = (room: Room) =>
    newerReplies(room, threads.get(room.roomId))?.lastAt ?? activityOf(room);
  return rooms.toSorted((a, b) => Date.parse(timeOf(b)) - Date.parse(timeOf(a)));
}

/** Marks the replies in all threads of a room as read up to `seq`. A failure is retried. */
export function markRepliesRead(chat: Chat, roomId: string, seq: number): void {
  chat.refresher.enqueue(`replies ${roomId}`, async () => {
    await chat.client.api.inbox.markRead({ rooms: [{ roomId, seq, allThreads: true }] });
    chat.rooms.invalidateThreads(roomId);
  });
}
