import { type ChatPlugin, perChat } from "@kodama/chat";
import { MessageSearch } from "./messageSearch";

export const searchOf = perChat(
  ({ client, store }) => new MessageSearch(client.api, store.getState().self.userId),
);

export const searchPlugin: ChatPlugin = {
  start: (chat) => [
    chat.client.on("welcome", () => searchOf(chat).retry()),
    chat.client.on("changed", (message) => searchOf(chat).changed(message)),
  ],
  signOut: (chat) => searchOf(chat).recent.clear(),
};
