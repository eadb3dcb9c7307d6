import {
  closeNotifications,
  listNotifications,
  messagePath,
  type RingingCall,
  show,
} from "./notifications";

/** Firefox checks for a visible notification three seconds after a push. */
const STOP_NOTICE_MS = 5_000;

/** The prefix makes the page close the notification when it shows the room. */
function tagOf({ roomId, callId }: RingingCall): string {
  return `room-${roomId}/call-${callId}`;
}

export async function startRinging(call: RingingCall, title: string, body: string): Promise<void> {
  const tag = tagOf(call);
  await closeNotifications(tag);
  await show(title, {
    body,
    tag,
    requireInteraction: true,
    vibrate: [600, 400, 600, 400, 600],
    data: { path: messagePath(call.roomId), call },
  });
}

/**
 * Replaces the ring with a silent notice. Closing it is not enough: after pushes that show nothing,
 * Chromium shows a generic notification, and Safari and Firefox end the subscription.
 */
export async function stopRinging(
  call: RingingCall,
  title: string,
  body: string,
  isMissed: boolean,
): Promise<void> {
  // A missed call becomes the room's only notification, which the call's message then replaces.
  const roomTag = `room-${call.roomId}`;
  const stays = isMissed && (await listNotifications(roomTag)).length === 0;
  const tag = stays ? roomTag : tagOf(call);
  await closeNotifications(tagOf(call));
  await show(title, { body, tag, silent: true, data: { path: messagePath(call.roomId) } });
  if (!stays) {
    // Not awaited, because Chromium looks for the notification when the push event ends.
    setTimeout(() => void closeNotifications(tag), STOP_NOTICE_MS);
  }
}
