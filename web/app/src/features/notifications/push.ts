import type { KodamaApi } from "@kodama/client";
import { parseRoute, readStorage, WORKER_CACHE, writeStorage } from "@kodama/ui/browser";
import type { Language } from "@kodama/ui/i18n";
import { type CallAnswer, takeCallAnswer } from "../../browser/callAnswer";
import { navigate } from "../../browser/router";

/** The state of push notifications in this browser. */
export type PushState = "unsupported" | "blocked" | "off" | "on";

/** This browser's device ID. */
const DEVICE_KEY = "kodama.push-device";
/** The user who enabled push here. It is restored without a prompt after their next sign-in. */
const ENABLED_BY_KEY = "kodama.push-user";

export async function pushState(userId: string): Promise<PushState> {
  const worker = await registration();
  // A browser rejects a subscription until the worker is active.
  if (!worker?.active) {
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
  const { subscribeDevice } = await import("./subscription");
  await subscribeDevice(api, worker.pushManager, { userId, deviceId: pushDeviceId(), language });
  writeStorage(ENABLED_BY_KEY, userId);
  return "on";
}

export async function disablePush(api: KodamaApi): Promise<PushState> {
  writeStorage(ENABLED_BY_KEY, null);
  await unsubscribePush();
  await api.unsubscribeDevice(pushDeviceId());
  return "off";
}

/** Cancels the browser's push subscription until the next sign-in, and deletes the worker's data. */
export async function unsubscribePush(): Promise<void> {
  const subscription = await (await registration())?.pushManager.getSubscription();
  await Promise.all([globalThis.caches?.delete(WORKER_CACHE), subscription?.unsubscribe()]);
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
  for (const shown of (await worker?.getNotifications()) ?? []) {
    if (shown.tag?.split("/")[0] === `room-${roomId}`) {
      shown.close();
    }
  }
}

/** Navigates this tab to the message of a clicked notification. Call once. */
export function handleNotificationClicks(): void {
  globalThis.navigator?.serviceWorker?.addEventListener("message", (event: MessageEvent) => {
    const path: unknown = event.data?.open;
    if (typeof path === "string") {
      navigate(parseRoute(path));
    }
  });
}

/**
 * Calls the listener when the user chooses Answer on a notification, including the one that opened
 * this page. Returns a function that removes the listener.
 */
export function onCallAnswered(listener: (call: CallAnswer) => void): () => void {
  const check = () => void takeCallAnswer().then((call) => call && listener(call));
  const workers = globalThis.navigator?.serviceWorker;
  workers?.addEventListener("message", check);
  check();
  return () => workers?.removeEventListener("message", check);
}

async function registration(): Promise<ServiceWorkerRegistration | undefined> {
  const workers = globalThis.navigator?.serviceWorker;
  if (!workers || !("PushManager" in globalThis) || !("Notification" in globalThis)) {
    return undefined;
  }
  return await workers.getRegistration();
}

export function storedPushDeviceId(): string | null {
  return readStorage(DEVICE_KEY);
}

function pushDeviceId(): string {
  const known = storedPushDeviceId() ?? `browser-${crypto.randomUUID()}`;
  writeStorage(DEVICE_KEY, known);
  return known;
}
