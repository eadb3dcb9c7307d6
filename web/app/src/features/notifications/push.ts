import type { KodamaApi } from "@kodama/client";
import { navigate, parseRoute } from "../../browser/router";
import { readStorage, writeStorage } from "../../browser/storage";
import type { Language } from "../../i18n/i18n";

/** The state of push notifications in this browser. */
export type PushState = "unsupported" | "blocked" | "off" | "on";

/** This browser's device ID. */
const DEVICE_KEY = "kodama.push-device";
/** The user who enabled push here. It is restored without a prompt after their next sign-in. */
const ENABLED_BY_KEY = "kodama.push-user";

export async function pushState(userId: string): Promise<PushState> {
  const worker = await registration();
  if (worker === undefined) {
    return "unsupported";
  }
  if (Notification.permission === "denied") {
    return "blocked";
  }
  const isOn =
    readStorage(ENABLED_BY_KEY) === userId && (await worker.pushManager.getSubscription());
  return isOn ? "on" : "off";
}

/** Prompts for permission if necessary, so call it only when the user has opted in. */
export async function enablePush(
  api: KodamaApi,
  userId: string,
  language: Language,
): Promise<PushState> {
  const worker = await registration();
  if (worker === undefined) {
    return "unsupported";
  }
  // Without a user gesture, Safari resolves the request to "denied" even if permission is granted.
  const permission =
    Notification.permission === "granted" ? "granted" : await Notification.requestPermission();
  if (permission !== "granted") {
    return permission === "denied" ? "blocked" : "off";
  }
  const { vapidPublicKey } = await api.pushOffer();
  const subscription = await subscribe(worker, bytes(vapidPublicKey));
  await api.subscribeDevice(device(), {
    kind: "webpush",
    subscription: subscription.toJSON(),
    language,
  });
  writeStorage(ENABLED_BY_KEY, userId);
  return "on";
}

export async function disablePush(api: KodamaApi): Promise<PushState> {
  writeStorage(ENABLED_BY_KEY, null);
  await unsubscribePush();
  await api.unsubscribeDevice(device());
  return "off";
}

/** Cancels the browser's push subscription until the next sign-in. */
export async function unsubscribePush(): Promise<void> {
  const subscription = await (await registration())?.pushManager.getSubscription();
  await subscription?.unsubscribe();
}

/**
 * Registers the subscription with the server again. Its endpoint may have changed, and the server
 * deletes a session's subscriptions when the session ends.
 */
export async function renewPush(api: KodamaApi, userId: string, language: Language): Promise<void> {
  if (readStorage(ENABLED_BY_KEY) === userId && globalThis.Notification?.permission === "granted") {
    await enablePush(api, userId, language);
  }
}

/** Closes the notifications of a room that the user is viewing. */
export async function dismissNotifications(roomId: string): Promise<void> {
  const worker = await registration();
  for (const shown of (await worker?.getNotifications({ tag: `room-${roomId}` })) ?? []) {
    shown.close();
  }
}

/** Navigates this tab to the room of a clicked notification. Call once. */
export function handleNotificationClicks(): void {
  globalThis.navigator?.serviceWorker?.addEventListener("message", (event: MessageEvent) => {
    const path: unknown = event.data?.open;
    if (typeof path === "string") {
      navigate(parseRoute(path));
    }
  });
}

async function registration(): Promise<ServiceWorkerRegistration | undefined> {
  const workers = globalThis.navigator?.serviceWorker;
  if (!workers || !("PushManager" in globalThis) || !("Notification" in globalThis)) {
    return undefined;
  }
  return await workers.getRegistration();
}

/** A subscription is bound to the server's key, so one for a different key is replaced. */
async function subscribe(
  worker: ServiceWorkerRegistration,
  applicationServerKey: Uint8Array<ArrayBuffer>,
): Promise<PushSubscription> {
  const options = { userVisibleOnly: true, applicationServerKey };
  const before = await worker.pushManager.getSubscription();
  const key = before?.options.applicationServerKey;
  if (before && key && String(new Uint8Array(key)) !== String(applicationServerKey)) {
    await before.unsubscribe();
  }
  return await worker.pushManager.subscribe(options);
}

function device(): string {
  const known = readStorage(DEVICE_KEY) ?? `browser-${crypto.randomUUID()}`;
  writeStorage(DEVICE_KEY, known);
  return known;
}

function bytes(base64url: string): Uint8Array<ArrayBuffer> {
  const binary = atob(base64url.replaceAll("-", "+").replaceAll("_", "/"));
  return Uint8Array.from(binary, (character) => character.charCodeAt(0));
}
