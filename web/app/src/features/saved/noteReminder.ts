import { type Chat, perChat } from "@kodama/chat";
import { setReminder } from "@kodama/chat/messages";
import { type Message, randomUuid } from "@kodama/client";
import { currentTranslator, dates, useLanguage } from "@kodama/ui/i18n";

/** The server stores a message after it has accepted it. These are the waits between the lookups. */
const LOOKUP_DELAYS_MS = [0, 100, 300, 1_000, 3_000];

/** The client IDs of notes whose reminder is not set yet, by text. A retry posts no second note. */
const attemptsOf = perChat(() => new Map<string, string>());

/** Posts a text to the user's notes to self, and sets a reminder for that message. */
export async function remindOfNote(chat: Chat, content: string, at: Date): Promise<void> {
  const attempts = attemptsOf(chat);
  const clientId = attempts.get(content) ?? randomUuid();
  attempts.set(content, clientId);
  const { roomId } = await chat.rooms.direct(chat.store.getState().self);
  await chat.client.api.sendMessage(roomId, { clientId, content });
  await setReminder(chat, await findStored(chat, roomId, clientId), at);
  attempts.delete(content);
  const t = currentTranslator();
  const when = dates(useLanguage.getState().language, t).dateTime(at);
  chat.notify(t("reminder.at", { when }));
}

async function findStored(chat: Chat, roomId: string, clientId: string): Promise<Message> {
  for (const delayMs of LOOKUP_DELAYS_MS) {
    await new Promise((resolve) => setTimeout(resolve, delayMs));
    const { messages } = await chat.client.api.messages(roomId);
    const note = messages.find((message) => message.clientId === clientId);
    if (note) {
      return note;
    }
  }
  throw new Error(`The server has not stored the note ${clientId}.`);
}
