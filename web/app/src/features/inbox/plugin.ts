import { isAtInbox } from "../../browser/router";
import type { ChatPlugin } from "../../chat/chat";

/** If the app opens at the inbox, requests all rooms and the threads without waiting for the connection. */
export const inboxPlugin: ChatPlugin = {
  start(chat) {
    if (isAtInbox()) {
      chat.rooms.skipsShortPage = true;
      void chat.threads.list.load();
    }
    return [];
  },
};
