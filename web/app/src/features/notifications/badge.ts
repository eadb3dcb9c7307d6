// The service worker imports this module, so it must not import React.

import { isMuted } from "@kodama/chat";
import { isDirectMessage, type Room } from "@kodama/client";

/** Whether a room is shown as unread. A mention counts even in a muted room. */
export function hasUnread(room: Room): boolean {
  return !!room.unreadMentions || (room.unread > 0 && !isMuted(room.notificationSettings));
}

/**
 * Counts the unread direct rooms, rooms with a mention, and threads. This is the number on the inbox
 * link, in the page title and on the app icon. `BadgeCounts.sql` has the same rule for push messages.
 */
export function inboxCount(rooms: Iterable<Room>): number {
  let count = 0;
  for (const room of rooms) {
    const isAudible = !isMuted(room.notificationSettings);
    const roots = new Set(room.mentions?.map(({ threadSeq }) => threadSeq));
    const hasMention = roots.delete(undefined);
    count += Number(hasMention || (isAudible && room.unread > 0 && isDirectMessage(room)));
    // A mention usually makes the user follow its thread, which must not count twice.
    count += Math.max(roots.size, isAudible ? (room.unreadThreads ?? 0) : 0);
  }
  return count;
}
