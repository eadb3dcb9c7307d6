import { BASE, worker } from "./scope";
import { loadTexts } from "./texts";

/** The payload of a Web Push message. */
interface Push {
  readonly title: string;
  readonly body?: string;
  readonly topic?: string;
  readonly kind?: string;
  readonly user_id?: string;
  readonly room_id?: string;
  readonly seq?: string;
  readonly thread_seq?: string;
  readonly badge?: string;
}

/** The message to which a notification's actions apply, and its recipient. */
export interface Target {
  readonly userId: string;
  readonly roomId: string;
  readonly seq: number;
  readonly threadSeq: number | undefined;
}

export interface NotificationData {
  /** The page that a tap opens. */
  readonly path: string;
  readonly target?: Target | undefined;
}

/** Pushes that arrive together are handled in order, so that each one replaces the one before. */
let lastPush = Promise.resolve();

export function showPush(data: PushMessageData | null): Promise<void> {
  const shown = lastPush.then(() => notify(parse(data)));
  lastPush = shown.catch(() => undefined);
  return shown;
}

/** Safari revokes the subscription if a push shows nothing, so an unreadable one is shown too. */
function parse(data: PushMessageData | null): Push {
  try {
    return { title: "Kodama", ...data?.json() };
  } catch {
    return { title: "Kodama" };
  }
}

async function notify(push: Push): Promise<void> {
  const {
    body = "",
    topic: tag = "kodama",
    kind = "message",
    user_id: userId,
    room_id: roomId,
  } = push;
  const seq = Number(push.seq) || undefined;
  const threadSeq = Number(push.thread_seq) || undefined;
  const path = roomId && kind !== "test" ? messagePath(roomId, threadSeq, seq) : `${BASE}/settings`;
  const target =
    kind === "message" && userId && roomId && seq ? { userId, roomId, seq, threadSeq } : undefined;
  await closeNotifications(tag); // iOS does not replace notifications by tag.
  await show(push.title, { body, tag, renotify: true, data: { path, target } });
  if (push.badge !== undefined) {
    await setBadge(Number(push.badge));
  }
}

export function messagePath(roomId: string, threadSeq?: number, seq?: number): string {
  return `${BASE}/r/${roomId}${threadSeq ? `/thread/${threadSeq}` : ""}${seq ? `/${seq}` : ""}`;
}

/** Shows a notification, with actions if it has a target. */
export async function show(
  title: string,
  options: { body: string; tag: string; data: NotificationData; renotify?: true; silent?: true },
): Promise<void> {
  const texts = await loadTexts();
  const actions = [
    { action: "reply", type: "text", title: texts.reply },
    { action: "read", title: texts.read },
  ];
  await worker.registration.showNotification(title, {
    ...options,
    ...(options.data.target && { actions }),
    icon: `${BASE}/icons/kodama-192.png`,
  });
}

export async function closeNotifications(tag: string): Promise<void> {
  try {
    for (const shown of await worker.registration.getNotifications({ tag })) {
      if (shown.tag === tag) {
        shown.close();
      }
    }
  } catch {
    // Some browsers cannot list notifications.
  }
}

/** Sets the number on the icon. Only an installed app has a badge. */
export async function setBadge(count: number): Promise<void> {
  await worker.navigator.setAppBadge?.(count).catch(() => undefined);
}
