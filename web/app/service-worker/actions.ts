import { sanitizeText } from "@kodama/chat/drafts";
import type { KodamaApi } from "@kodama/client";
import { storeCallAnswer } from "../src/browser/callAnswer";
import { inboxCount } from "../src/features/notifications/badge";
import { type NotificationData, setBadge, show, type Target } from "./notifications";
import { reply } from "./replies";
import { BASE, worker } from "./scope";
import { withSession } from "./session";
import { isServerPath } from "./shell";

/** Handles a tap on a notification or on one of its actions. */
export async function handleClick(
  event: NotificationEvent & { readonly reply?: string | null },
): Promise<void> {
  const { title, body, tag } = event.notification;
  const data: NotificationData = event.notification.data;
  const text = sanitizeText(event.reply ?? "").trim();
  event.notification.close();
  if (data.target && event.action === "reply" && text !== "") {
    await reply(data.target, text);
    await markRead(data.target, true).catch(() => undefined); // The room stays unread.
  } else if (data.target && event.action === "read") {
    // The notification returns if the message is still unread.
    await markRead(data.target).catch(() => show(title, { body, tag, data, silent: true }));
  } else if (data.call && event.action === "decline") {
    const { userId, roomId, callId } = data.call;
    // After a failure, the other devices ring until the timeout.
    await withSession(userId, (api) => api.calls.decline(roomId, callId)).catch(() => undefined);
  } else if (data.call && event.action === "answer") {
    await storeCallAnswer(data.call).catch(() => undefined); // The page then offers to answer.
    await openPage(data.path);
  } else {
    // Also for "Reply" on systems whose notifications have no text field.
    await openPage(data.path);
  }
}

/**
 * Marks the room or thread as read up to the message, including its mentions. With `onlyShown`, the
 * room's other messages and mentions stay unread.
 */
function markRead({ userId, roomId, seq, threadSeq }: Target, onlyShown = false): Promise<void> {
  return withSession(userId, async (api) => {
    const { mentions = [], lastMessage, unread } = await api.room(roomId);
    if (threadSeq) {
      await api.threads.markRead(roomId, threadSeq, seq);
    }
    // A thread reply can also be shown in the room.
    if ((!threadSeq || lastMessage?.seq === seq) && !(onlyShown && unread > 1)) {
      await api.markRead(roomId, seq);
    }
    const earlier = mentions.filter(
      (mention) => !onlyShown && mention.seq < seq && mention.threadSeq === threadSeq,
    );
    await api.markMentionsRead(roomId, { seqs: [...earlier.map((mention) => mention.seq), seq] });
    await fetchInboxCount(api).then(setBadge, () => undefined); // The next push corrects the badge.
  });
}

async function fetchInboxCount(api: KodamaApi): Promise<number> {
  let count = 0;
  let cursor: string | undefined;
  do {
    const page = await api.rooms({ cursor, limit: 200 });
    count += inboxCount(page.rooms);
    cursor = page.nextCursor;
  } while (cursor);
  return count;
}

/** Opens a path in the app's window, or in a new one if there is none. */
async function openPage(path: string): Promise<void> {
  const windows = await worker.clients.matchAll({ type: "window" });
  const page = windows.find(({ url }) => !isServerPath(new URL(url).pathname.slice(BASE.length)));
  if (page) {
    page.postMessage({ open: path });
    await page.focus();
  } else {
    await worker.clients.openWindow(path);
  }
}
