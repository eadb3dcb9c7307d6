import type { Message } from "@kodama/client";
import { create } from "zustand";
import type { Chat } from "../../chat/chat";

/** The user to block or the message to report, while that dialog is open. */
export const useOpenDialog = create<{ readonly userId?: string; readonly message?: Message }>(
  () => ({}),
);

export function showReportDialog(message: Message): void {
  useOpenDialog.setState({ message }, true);
}

/** Blocks or unblocks a user on the server, and then in the store. */
export async function setBlocked(
  { client, store }: Chat,
  userId: string,
  isBlocked: boolean,
): Promise<void> {
  await client.api.moderation[isBlocked ? "block" : "unblock"](userId);
  const blocked = new Set(store.getState().blocked);
  blocked[isBlocked ? "add" : "delete"](userId);
  store.setState({ blocked });
}

/** Unblocks a blocked user at once. Blocking needs a confirmation. */
export async function toggleBlock(chat: Chat, userId: string): Promise<void> {
  if (chat.store.getState().blocked.has(userId)) {
    await chat.attempt(() => setBlocked(chat, userId, false));
  } else {
    useOpenDialog.setState({ userId }, true);
  }
}
