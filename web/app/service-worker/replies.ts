import {
  Database,
  IndexedDbOutboxStore,
  ProblemError,
  type Refusal,
  randomUuid,
  type StoredEntry,
} from "@kodama/client";
import { closeNotifications, messagePath, show, type Target } from "./notifications";
import { retryWhenOnline, worker } from "./scope";
import { withSession } from "./session";
import { loadTranslator } from "./texts";

/*
 * A reply is written to the pages' outbox before it is sent. If the worker cannot send it, the next
 * page adopts it like the message of a closed tab. Both use the same client id, so the server stores
 * it once.
 */

const OWNER = "service-worker";

/** The outbox's code for each HTTP status that a retry does not change. */
const REFUSALS: Readonly<Record<number, Refusal["code"]>> = {
  403: "not_allowed",
  404: "not_member",
  409: "not_allowed",
  413: "too_large",
  422: "bad_request",
};

const database = new Database(worker.indexedDB);
let lastOrder = 0;

/** Queues a reply and tries to send it. A notification reports a reply that was not sent. */
export async function reply({ userId, roomId, threadSeq }: Target, content: string): Promise<void> {
  lastOrder = Math.max(lastOrder + 1, Date.now());
  const entry: StoredEntry = {
    clientId: randomUuid(),
    owner: OWNER,
    order: lastOrder,
    roomId,
    threadSeq,
    content,
    messageType: "text",
    createdAtMs: Date.now(),
  };
  try {
    await new IndexedDbOutboxStore(database, userId).put(entry);
  } catch {
    await report(entry, "failed"); // The notification keeps the text.
    return;
  }
  try {
    await sendReplies(userId);
  } catch {
    await report(entry, "queued");
    await retryWhenOnline("replies");
  }
}

/** Sends a user's queued replies in order. Rejects at the first one that needs another attempt. */
export function sendReplies(expectedUserId?: string): Promise<void> {
  return withSession(expectedUserId, async (api, userId) => {
    const outbox = new IndexedDbOutboxStore(database, userId);
    for (const entry of (await outbox.load(OWNER)).filter(({ refusal }) => !refusal)) {
      const { roomId, clientId, content, threadSeq } = entry;
      try {
        await api.sendMessage(roomId, { clientId, content, threadSeq });
        await outbox.remove(clientId);
        await closeNotifications(tagOf(entry));
      } catch (error) {
        const refusal = refusalOf(error);
        if (!refusal) {
          throw error;
        }
        await outbox.put({ ...entry, refusal });
        await report(entry, "failed");
      }
    }
  });
}

function refusalOf(error: unknown): Refusal | undefined {
  // A response without an error code comes from a proxy or a captive portal.
  if (!(error instanceof ProblemError) || error.code === "") {
    return undefined;
  }
  const code = REFUSALS[error.status];
  return code && { code, message: error.detail };
}

async function report(entry: StoredEntry, state: "queued" | "failed"): Promise<void> {
  const t = await loadTranslator();
  await show(t(`serviceWorker.${state}`), {
    body: entry.content,
    tag: tagOf(entry),
    data: { path: messagePath(entry.roomId, entry.threadSeq) },
  });
}

/** Extends the room's tag, so that the page closes the notification when it shows the room. */
function tagOf({ roomId, clientId }: StoredEntry): string {
  return `room-${roomId}/${clientId}`;
}
