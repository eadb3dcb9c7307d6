import { type Message, ProblemError, type SavedMessage } from "@kodama/client";
import type { Chat } from "../../chat/chat";

/** The server accepts only a future time. The longer delay is for a device whose clock is behind. */
const DUE_DELAY_MS = 1_000;
const MAX_CLOCK_SKEW_MS = 300_000;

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

/** Gives a message the reminder that it had in `saved`. One that was due becomes due again. */
export async function restoreReminder(chat: Chat, saved: SavedMessage): Promise<void> {
  const time = saved.remindAt ?? saved.remindedAt;
  const notBefore = (delayMs: number) =>
    time ? new Date(Math.max(Date.parse(time), Date.now() + delayMs)) : null;
  try {
    await setReminder(chat, saved, notBefore(DUE_DELAY_MS));
  } catch (error) {
    if (!(error instanceof ProblemError && error.code === "invalid")) {
      throw error;
    }
    await setReminder(chat, saved, notBefore(MAX_CLOCK_SKEW_MS));
  }
}
