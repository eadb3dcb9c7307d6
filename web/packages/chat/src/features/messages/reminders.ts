import type { Message, SavedMessage } from "@kodama/client";
import type { Chat } from "../../chat/chat";

/** Saves a message with a reminder. Null removes a waiting or due reminder; the message stays saved. */
export async function setReminder(
  chat: Chat,
  { messageId }: Message,
  at: Date | null,
): Promise<void> {
  chat.saved.cancelRemoval(messageId);
  await chat.client.api.setReminder(messageId, at?.toISOString() ?? "");
  await chat.saved.list.load();
}

/** Gives a message the waiting or due reminder that it had in `saved`. */
export async function restoreReminder(chat: Chat, saved: SavedMessage): Promise<void> {
  await chat.client.api.restoreSavedMessage(saved);
  await chat.saved.list.load();
}
