import type { Page, Worker } from "@playwright/test";

declare const registration: ServiceWorkerRegistration;
declare const NotificationEvent: new (type: string, init: object) => Event;

/**
 * Makes a page or worker subscribe to the local push service, because the browser vendor's service is
 * unreachable offline. Runs in the browser and must be self-contained.
 */
export function subscribeLocally(json: object): void {
  let isSubscribed = false;
  const subscribed = {
    options: { applicationServerKey: null },
    toJSON: () => json,
    unsubscribe: async () => {
      isSubscribed = false;
      return true;
    },
  } as unknown as PushSubscription;
  PushManager.prototype.subscribe = async () => {
    isSubscribed = true;
    return subscribed;
  };
  PushManager.prototype.getSubscription = async () => (isSubscribed ? subscribed : null);
}

/**
 * Delivers a decrypted push message to the service worker, as the browser would, and waits for its
 * notification. Notifications then stay until they are closed, instead of timing out.
 */
export async function deliver(page: Page, worker: Worker, data: string): Promise<void> {
  const url = new URL(worker.url()).origin;
  const next = await worker.evaluateHandle(() => ({
    shown: new Promise<void>((resolve) => {
      registration.showNotification = (title, options) =>
        ServiceWorkerRegistration.prototype.showNotification
          .call(registration, title, { ...options, requireInteraction: true })
          .then(resolve);
    }),
  }));
  const devtools = await page.context().newCDPSession(page);
  const registrationId = new Promise<string>((resolve) => {
    devtools.on("ServiceWorker.workerRegistrationUpdated", ({ registrations }) => {
      const found = registrations.find(({ scopeURL }) => scopeURL.startsWith(url));
      if (found) {
        resolve(found.registrationId);
      }
    });
  });
  await devtools.send("ServiceWorker.enable");
  await devtools.send("ServiceWorker.deliverPushMessage", {
    origin: url,
    registrationId: await registrationId,
    data,
  });
  await next.evaluate((pending) => pending.shown);
}

export async function serviceWorkerOf(page: Page): Promise<Worker> {
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
  return page.context().serviceWorkers()[0] ?? page.context().waitForEvent("serviceworker");
}

export function shown(worker: Worker) {
  return worker.evaluate(async () =>
    (await registration.getNotifications()).map(({ title, body, tag }) => ({ title, body, tag })),
  );
}

/**
 * Dispatches an event that only the operating system can cause, and waits for its handlers. A click
 * applies to the first notification. It cannot focus a window, which needs a real user gesture.
 */
export function dispatch(
  worker: Worker,
  type: "notificationclick" | "pushsubscriptionchange" | "sync",
  fields: { readonly action?: string; readonly reply?: string; readonly tag?: string } = {},
): Promise<void> {
  return worker.evaluate(
    async ([name, init]) => {
      const [notification] = await registration.getNotifications();
      const event =
        name === "notificationclick"
          ? new NotificationEvent(name, { notification, ...init })
          : Object.assign(new Event(name), init);
      const pending: Promise<unknown>[] = [];
      dispatchEvent(Object.assign(event, { waitUntil: pending.push.bind(pending) }));
      await Promise.allSettled(pending);
    },
    [type, fields] as const,
  );
}
