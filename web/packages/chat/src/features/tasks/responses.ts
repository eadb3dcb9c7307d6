import type { Message, RequestResponse } from "@kodama/client";
import { currentTranslator } from "@kodama/ui/i18n";
import type { Chat } from "../../chat/chat";
import { offerUndo } from "../../chat/store/undo";
import { requestsOf, withMessage } from "./requestList";

/** Applies the user's response at once and queues it. Resolves to false if the outbox is full. */
export function respond(
  chat: Chat,
  message: Message,
  status: RequestResponse["status"],
): Promise<boolean> {
  return chat.attempt(() => chat.client.changes.respondToRequest(message, status));
}

/** Finishes a task in a list, where its row disappears, and offers Undo. */
export async function completeTask(chat: Chat, message: Message, onUndo: () => void) {
  if (await respond(chat, message, "done")) {
    offerUndo(chat, currentTranslator()("task.completed"), () => {
      requestsOf(chat).list.change((messages) => withMessage(messages, message));
      const reopened = respond(chat, message, "open");
      onUndo();
      return reopened;
    });
  }
}
