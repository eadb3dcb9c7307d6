import type { Chat, ChatPlugin } from "../../chat/chat";
import { perChat } from "../../chat/perChat";
import { draftsOf } from "../drafts/plugin";
import { QueuedMessages } from "./queuedMessages";
import { SendQueue } from "./sendQueue";
import { type UploadContext, Uploads } from "./uploads";

export const queuedOf = perChat((chat) => new QueuedMessages(draftsOf(chat).storage));
export const uploadsOf = perChat((chat) => new Uploads(contextOf(chat)));
/** Send the user's messages through this queue, so that they do not overtake an upload. */
export const sendQueueOf = perChat((chat) => new SendQueue(contextOf(chat), uploadsOf(chat)));

function contextOf(chat: Chat): UploadContext {
  return {
    client: chat.client,
    drafts: draftsOf(chat),
    queued: queuedOf(chat),
    notify: (text) => chat.notify(text),
  };
}

export const uploadsPlugin: ChatPlugin = {
  start(chat) {
    const uploads = uploadsOf(chat);
    return [
      sendQueueOf(chat).start(),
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
