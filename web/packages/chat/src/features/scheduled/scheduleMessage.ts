import { type NewScheduledMessage, type RepeatRule, randomUuid } from "@kodama/client";
import { currentTranslator, dates, useLanguage } from "@kodama/ui/i18n";
import type { Chat } from "../../chat/chat";
import { perChat } from "../../chat/perChat";
import { scheduledOf } from "./scheduledList";

export type When = Date | RepeatRule;

/** The client IDs of requests that have not succeeded, by message. */
const attemptsOf = perChat(() => new Map<string, string>());

/**
 * Schedules a message, and confirms it in a toast. A retry after a lost response creates no
 * duplicate, even with another time or rule.
 */
export async function scheduleMessage(
  chat: Chat,
  message: Omit<NewScheduledMessage, "clientId" | "sendAt" | "repeat">,
  when: When,
): Promise<void> {
  const api = chat.client.api.scheduled;
  const attempts = attemptsOf(chat);
  const key = JSON.stringify(message);
  const isRetry = attempts.has(key);
  const clientId = attempts.get(key) ?? randomUuid();
  const time = when instanceof Date ? { sendAt: when.toISOString() } : { repeat: when };
  attempts.set(key, clientId);
  let stored = await api.create({ ...message, clientId, ...time });
  if (isRetry && (stored.state === "waiting" || stored.state === "failed")) {
    if (!stored.repeat === !time.repeat) {
      stored = await api.update(stored.scheduledId, time);
    } else {
      // An update cannot turn a single message into a series, or back.
      await api.cancel(stored.scheduledId);
      stored = { ...stored, state: "cancelled" };
    }
  }
  attempts.delete(key);
  if (isRetry && stored.state === "cancelled") {
    return scheduleMessage(chat, message, when);
  }
  void scheduledOf(chat).load();
  const t = currentTranslator();
  const first = when instanceof Date ? when : new Date(stored.sendAt);
  const text = dates(useLanguage.getState().language, t).dateTime(first);
  chat.notify(
    stored.state === "sent"
      ? t("scheduled.sent")
      : t(time.repeat ? "repeat.done" : "scheduled.done", { when: text }),
  );
}
