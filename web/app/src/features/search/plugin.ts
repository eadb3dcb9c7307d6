import { type ChatPlugin, perChat } from "@kodama/chat";
import { hideLeftRooms } from "./leftRooms";
import { MessageSearch } from "./messageSearch";

export const searchOf = perChat(
  ({ client, store }) => new MessageSearch(client.api, store.getState().self.userId),
);

export const searchPlugin: ChatPlugin = {
  start: (chat) => [
    chat.client.on("welcome", () => searchOf(chat).retry()),
    chat.client.on("changed", (message) => searchOf(chat).changed(message)),
    ...hideLeftRooms(chat, searchOf(chat)),
  ],
  signOut: (chat) => searchOf(chat).recent.clear(),
};
