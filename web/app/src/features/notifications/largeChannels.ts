import type { Chat } from "@kodama/chat";
import type { NotificationLevel, NotificationSettings, Room } from "@kodama/client";

/** A channel with more members is large. The server has the same limit. */
export const LARGE_CHANNEL_MEMBERS = 100;

function isLargeChannel(room: Room | undefined): boolean {
  return room?.roomType === "channel" && room.membersCount > LARGE_CHANNEL_MEMBERS;
}

/** Returns the default level of a room. */
export function defaultLevel(
  room: Room | undefined,
  settings: NotificationSettings | null,
): NotificationLevel {
  const level = settings?.level ?? "all";
  return level === "all" && isLargeChannel(room) ? (settings?.largeChannelLevel ?? level) : level;
}

/**
 * Applies the default for large channels once per account, when the user is first in one. The server
 * does not apply it automatically, because other clients expect a notification for every message.
 */
export function applyLargeChannelDefault({
  store,
  client,
}: Pick<Chat, "store" | "client">): () => void {
  const stop = store.subscribe(({ notificationSettings: settings, rooms }, before) => {
    const hasChanged = settings !== before.notificationSettings || rooms !== before.rooms;
    if (settings?.largeChannelLevel) {
      stop();
    } else if (settings && hasChanged && [...rooms.values()].some(isLargeChannel)) {
      stop();
      // A `state` frame follows. After a failure, the next page load tries again.
      client.api.setLargeChannelLevel("default").catch(() => undefined);
    }
  });
  return stop;
}
