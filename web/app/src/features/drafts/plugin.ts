import type { ChatPlugin } from "../../chat/chat";
import { perChat } from "../../chat/perChat";
import { Drafts } from "./drafts";

export const draftsOf = perChat(({ store }) => new Drafts(store.getState().self.userId));

export const draftsPlugin: ChatPlugin = {
  start: (chat) => [draftsOf(chat).listen()],
  signOut: (chat) => draftsOf(chat).clear(),
};
