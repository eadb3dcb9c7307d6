import type { ChatPlugin } from "@kodama/chat";
import { clearStorage } from "@kodama/ui/browser";
import { isAtInbox } from "../../browser/router";

export const HELD_KEY_PREFIX = "kodama.inbox.";

/** If the app opens at the inbox, requests all rooms and the threads without waiting for the connection. */
export const inboxPlugin: ChatPlugin = {
  start(chat) {
    if (isAtInbox()) {
      chat.rooms.skipsShortPage = true;
      void chat.threads.list.load();
    }
    return [];
  },
  signOut: () => clearStorage(HELD_KEY_PREFIX, "sessionStorage"),
};
