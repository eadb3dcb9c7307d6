import { type Chat, withUpdate } from "@kodama/chat";
import type { RoomNotificationSettings } from "@kodama/client";

/** Saves some of a room's notification settings, and keeps the others. */
export async function changeRoomSettings(
  chat: Chat,
  roomId: string,
  change: RoomNotificationSettings,
): Promise<void> {
  const notificationSettings = {
    ...chat.store.getState().rooms.get(roomId)?.notificationSettings,
    ...change,
  };
  await chat.client.api.setRoomNotificationSettings(roomId, notificationSettings);
  chat.rooms.invalidate(roomId);
  chat.store.setState(({ rooms }) => ({
    rooms: withUpdate(rooms, roomId, (known) => ({ ...known, notificationSettings })),
  }));
}
