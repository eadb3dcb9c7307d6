import type { ChatPlugin } from "../../chat/chat";
import { perChat } from "../../chat/perChat";
import { draftsOf } from "../drafts/plugin";
import { Uploads } from "./uploads";

export const uploadsOf = perChat(
  (chat) =>
    new Uploads({
      client: chat.client,
      store: chat.store,
      drafts: draftsOf(chat),
      notify: (text) => chat.notify(text),
    }),
);

export const uploadsPlugin: ChatPlugin = {
  start(chat) {
    const uploads = uploadsOf(chat);
    uploads.resume();
    return [() => void uploads.close()];
  },
  signOut: (chat) => uploadsOf(chat).clear(),
};
