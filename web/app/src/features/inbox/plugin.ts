import type { ChatPlugin } from "@kodama/chat";
import { requestsOf } from "@kodama/chat/tasks";
import { clearStorage } from "@kodama/ui/browser";
import { isAtInbox } from "../../browser/router";

export const HELD_KEY_PREFIX = "kodama.inbox.";

/** If the app opens at the inbox, loads all rooms, the threads and the open requests without waiting for the connection. */
export const inboxPlugin: ChatPlugin = {
  start(chat) {
    if (isAtInbox()) {
      chat.rooms.skipsShortPage = true;
      void chat.threads.list.load();
      void requestsOf(chat).list.load();
    }
    return [];
  },
  signOut: () => clearStorage(HELD_KEY_PREFIX, "sessionStorage"),
};
