// The service worker imports this module, so it must not import React.
import type { RoomNotificationSettings } from "@kodama/client";

/** Whether a room is muted, temporarily or permanently. */
export function isMuted(settings: RoomNotificationSettings | undefined, now = Date.now()): boolean {
  return (
    settings?.level === "none" ||
    (typeof settings?.mutedUntil === "string" && Date.parse(settings.mutedUntil) > now)
  );
}
