import type { ChatPlugin } from "../../chat/chat";
import { perChat } from "../../chat/perChat";
import { draftsOf } from "../drafts/plugin";
import { Uploads } from "./uploads";

export const uploadsOf = perChat(
  (chat) =>
    new Uploads({
      client: chat.client,
      drafts: draftsOf(chat),
      notify: (text) => chat.notify(text),
    }),
);

export const uploadsPlugin: ChatPlugin = {
  start(chat) {
    const uploads = uploadsOf(chat);
    uploads.resume();
    return [
      draftsOf(chat).subscribe(() => uploads.dropRemoved()),
      // The server drops expired files from a draft that is saved after days offline.
      chat.client.on("welcome", () =>
        uploads.batches.getState().forEach((_, draftKey) => void uploads.renew(draftKey)),
      ),
      () => void uploads.close(),
    ];
  },
  countUnsynced: (chat) => uploadsOf(chat).countUnfinished(),
  signOut: (chat) => uploadsOf(chat).clear(),
};
