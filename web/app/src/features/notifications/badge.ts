import type { Room } from "@kodama/client";
import { isMuted } from "../../chat/store/muted";

/** Whether a room counts for the badge and the tab title. A mention counts even in a muted room. */
export function hasUnread(room: Room): boolean {
  return !!room.unreadMentions || (room.unread > 0 && !isMuted(room.notificationSettings));
}
