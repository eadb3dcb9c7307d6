import { BASE, worker } from "./scope";
import { loadTranslator } from "./texts";

/** The message to which a notification's actions apply, and its recipient. */
export interface Target {
  readonly userId: string;
  readonly roomId: string;
  readonly seq: number;
  readonly threadSeq: number | undefined;
}

/** The call to which a notification's actions apply, and its recipient. */
export interface RingingCall {
  readonly userId: string;
  readonly roomId: string;
  readonly callId: string;
}

export interface NotificationData {
  /** The page that a tap opens. */
  readonly path: string;
  readonly target?: Target | undefined;
  readonly call?: RingingCall;
}

export function messagePath(roomId: string, threadSeq?: number, seq?: number): string {
  return `${BASE}/r/${roomId}${threadSeq ? `/thread/${threadSeq}` : ""}${seq ? `/${seq}` : ""}`;
}

/** Shows a notification, with actions if it has a target or a call. */
export async function show(
  title: string,
  options: {
    body: string;
    tag: string;
    data: NotificationData;
    renotify?: true;
    silent?: true;
    requireInteraction?: true;
    vibrate?: number[];
  },
): Promise<void> {
  const t = await loadTranslator();
  const actions = [
    { action: "reply", type: "text", title: t("serviceWorker.reply") },
    { action: "read", title: t("serviceWorker.read") },
  ];
  const callActions = [
    { action: "answer", title: t("serviceWorker.answer") },
    { action: "decline", title: t("serviceWorker.decline") },
  ];
  await worker.registration.showNotification(title, {
    ...options,
    ...(options.data.target && { actions }),
    ...(options.data.call && { actions: callActions }),
    icon: `${BASE}/icons/kodama-192.png`,
  });
}

export async function listNotifications(tag: string): Promise<Notification[]> {
  try {
    return (await worker.registration.getNotifications({ tag })).filter(
      (shown) => shown.tag === tag,
    );
  } catch {
    return []; // Some browsers cannot list notifications.
  }
}

export async function closeNotifications(tag: string): Promise<void> {
  for (const shown of await listNotifications(tag)) {
    shown.close();
  }
}

/** Sets the number on the icon. Only an installed app has a badge. */
export async function setBadge(count: number): Promise<void> {
  await worker.navigator.setAppBadge?.(count).catch(() => undefined);
}
