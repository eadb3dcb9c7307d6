import { type NewScheduledMessage, randomUuid, type ScheduledMessage } from "@kodama/client";
import type { Chat } from "../../chat/chat";
import { perChat } from "../../chat/perChat";
import { scheduledOf } from "./scheduledList";

/** The client IDs of requests that have not succeeded, by message. */
const attemptsOf = perChat(() => new Map<string, string>());

/** Schedules a message. A retry after a lost response creates no duplicate, even with another time. */
export async function scheduleMessage(
  chat: Chat,
  message: Omit<NewScheduledMessage, "clientId" | "sendAt">,
  at: Date,
): Promise<ScheduledMessage> {
  const api = chat.client.api.scheduled;
  const attempts = attemptsOf(chat);
  const key = JSON.stringify(message);
  const isRetry = attempts.has(key);
  const clientId = attempts.get(key) ?? randomUuid();
  const sendAt = at.toISOString();
  attempts.set(key, clientId);
  let stored = await api.create({ ...message, clientId, sendAt });
  if (isRetry && (stored.state === "waiting" || stored.state === "failed")) {
    stored = await api.update(stored.scheduledId, { sendAt });
  }
  attempts.delete(key);
  if (isRetry && stored.state === "cancelled") {
    return scheduleMessage(chat, message, at);
  }
  void scheduledOf(chat).load();
  return stored;
}
