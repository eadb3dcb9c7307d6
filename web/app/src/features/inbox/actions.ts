import type { Chat } from "@kodama/chat";
import { restoreReminder, setReminder } from "@kodama/chat/messages";
import type { Message, Room } from "@kodama/client";
import { changeRoomSettings } from "../notifications/roomSettings";

/** A change that accompanies the clearing of a row. */
export interface Change {
  /** The text of the notice that offers Undo. */
  readonly text: string;
  readonly undo: () => Promise<unknown>;
}

/** Sets a reminder. Returns the function that restores the message's previous state in Later. */
export async function snooze(chat: Chat, message: Message, at: Date): Promise<Change["undo"]> {
  const saved = chat.saved.list.items.find(({ messageId }) => messageId === message.messageId);
  await setReminder(chat, message, at);
  return async () => {
    if (saved) {
      await restoreReminder(chat, saved);
    } else if (chat.saved.has(message.messageId)) {
      chat.saved.toggle(message);
    }
  };
}

/** Mutes a room until the user unmutes it. Returns the function that restores its settings. */
export function mute(chat: Chat, { roomId, notificationSettings }: Room): Change["undo"] {
  const muted = chat.attempt(() =>
    changeRoomSettings(chat, roomId, { level: "none", mutedUntil: null }),
  );
  return async () => {
    const before = { level: null, mutedUntil: null, ...notificationSettings };
    await muted;
    await changeRoomSettings(chat, roomId, before);
  };
}

/** Unfollows a thread. Returns the function that follows it again. */
export function unfollow({ threads, client }: Chat, root: Message): Change["undo"] {
  threads.follow(root, false);
  return async () => {
    threads.follow(root, true);
    await client.changes.flush(); // Only a followed thread can be marked as unread.
  };
}
