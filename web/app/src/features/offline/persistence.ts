import type { Chat, ChatPlugin } from "@kodama/chat";
import { queuedOf, uploadsOf } from "@kodama/chat/attachments";
import { draftsOf, isSaved } from "@kodama/chat/drafts";

/** Firefox asks the user for permission, which a message that is sent promptly does not justify. */
export const UNSENT_GRACE_MS = 10_000;

/** Asks the browser not to evict this site's storage, once it holds something that the server lacks. */
export const persistencePlugin: ChatPlugin = {
  start(chat) {
    const { connection, outbox, changes } = chat.client;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isRequested = false;
    const request = () => {
      isRequested = true;
      clearTimeout(timer);
      navigator.storage?.persist?.().catch(() => undefined);
    };
    const check = () => {
      if (isRequested) {
        return;
      }
      const isOffline = connection.get().status === "waiting" || !navigator.onLine;
      if (isOffline && (hasUnsent(chat) || hasUnsavedDraft(chat))) {
        request();
      } else if (hasUnsent(chat)) {
        timer ??= setTimeout(request, UNSENT_GRACE_MS);
      } else {
        clearTimeout(timer);
        timer = undefined;
      }
    };
    check();
    return [
      connection.subscribe(check),
      outbox.subscribe(check),
      changes.pending.subscribe(check),
      uploadsOf(chat).batches.subscribe(check),
      queuedOf(chat).store.subscribe(check),
      draftsOf(chat).subscribe(check),
      () => clearTimeout(timer),
    ];
  },
};

function hasUnsent(chat: Chat): boolean {
  const { outbox, changes } = chat.client;
  const batches = [...uploadsOf(chat).batches.getState().values()];
  return (
    outbox.get().some(({ state }) => state !== "acked") ||
    changes.pending.get().some(({ state, deed }) => deed.kind === "edit" && state !== "stored") ||
    batches.some(({ uploads }) => uploads.some(({ attachment }) => !attachment)) ||
    queuedOf(chat).all.length > 0
  );
}

function hasUnsavedDraft(chat: Chat): boolean {
  const drafts = draftsOf(chat);
  return drafts.keys().some((key) => !isSaved(drafts, key));
}
