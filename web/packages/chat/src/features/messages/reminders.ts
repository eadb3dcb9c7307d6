import type { Message } from "@kodama/client";
import type { Chat } from "../../chat/chat";

/** Saves a message with a reminder. Null removes a waiting or due reminder; the message stays saved. */
export async function setReminder(
  chat: Chat,
  { messageId }: Message,
  at: Date | null,
): Promise<void> {
  await chat.client.api.setReminder(messageId, at?.toISOString() ?? "");
  await chat.saved.list.load();
}
