import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, expect, inject, test } from "vitest";
import { account, direct } from "../src/accounts.js";
import {
  composer,
  launchFullBrowser,
  message,
  openDetails,
  openSettings,
  Visitor,
} from "../src/browser.js";
import { PushService } from "../src/push-service.js";

const url = inject("url");
let browser: Browser;
let service: PushService;

beforeAll(async () => {
  browser = await launchFullBrowser();
});
afterAll(() => browser.close());
beforeEach(async () => {
  service = await PushService.start();
});
afterEach(() => service.close());

/** A browser subscribes with its maker's service, which is not there offline: ours is. */
async function subscribeWith(page: Page, subscription: object): Promise<void> {
  await page.addInitScript((json) => {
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
  }, subscription);
}

/** Gives the service worker what the browser would, once it has decrypted it. */
async function deliver(page: Page, data: string): Promise<void> {
  const devtools = await page.context().newCDPSession(page);
  const registration = new Promise<string>((resolve) => {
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
    registrationId: await registration,
    data,
  });
}

/** Run by the service worker. Only a person may bring a page to the front; all else happens. */
const PRESS = `registration.getNotifications().then(([notification]) => {
  dispatchEvent(new NotificationEvent("notificationclick", { notification }));
})`;

function shown(page: Page) {
  return page.evaluate(async () => {
    const worker = await navigator.serviceWorker.ready;
    return (await worker.getNotifications()).map(({ title, body, tag }) => ({ title, body, tag }));
  });
}

test("should show what was written while nobody looked, and open it", async () => {
  const ann = await account(url, "Ann");
  const ken = await account(url, "Ken");
  const { roomId } = await direct(ann, ken);
  const visitor = await Visitor.open(browser, url, {
    permissions: ["notifications"],
  });
  const { page } = visitor;
  await subscribeWith(page, service.subscription());
  await visitor.openSignedIn(ann);
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));

  // Offered once, in the page's own words; from then on it is a setting.
  await page.getByRole("button", { name: "Turn on" }).click();
  await page.getByRole("button", { name: "Turn on" }).waitFor({ state: "detached" });
  await openSettings(page);
  await page.getByRole("switch", { name: "On this device", checked: true }).waitFor();
  // Nobody looks: the page says of nothing that it shows it.
  await page.evaluate(() => {
    Object.defineProperty(document, "visibilityState", { get: () => "hidden" });
  });

  await ken.api.sendMessage(roomId, { clientId: crypto.randomUUID(), content: "満開です 🌸" });
  const push = await service.next();
  expect(push.headers).toMatchObject({ "content-encoding": "aes128gcm", topic: `room-${roomId}` });
  const payload = service.decrypt(push.body);
  expect(JSON.parse(payload)).toMatchObject({ title: ken.displayName, body: "満開です 🌸" });

  await deliver(page, payload);
  const expected = { title: ken.displayName, body: "満開です 🌸", tag: `room-${roomId}` };
  await expect.poll(() => shown(page)).toEqual([expected]);

  await page.context().serviceWorkers()[0]?.evaluate(PRESS);
  await composer(page).waitFor();
  await message(page, "満開です 🌸").waitFor();
  expect(new URL(page.url()).pathname).toBe(`/r/${roomId}`);
  expect(await shown(page)).toEqual([]);

  // The notification of a reply opens its thread at that reply.
  await openSettings(page);
  const reply = {
    clientId: crypto.randomUUID(),
    content: `@${ann.username} 見に来て`,
    threadSeq: 1,
  };
  await ken.api.sendMessage(roomId, reply);
  await deliver(page, service.decrypt((await service.next()).body));
  await expect.poll(() => shown(page)).toHaveLength(1);
  await page.context().serviceWorkers()[0]?.evaluate(PRESS);
  await message(page, "見に来て").waitFor();
  expect(new URL(page.url()).pathname).toBe(`/r/${roomId}/thread/1/2`);
  await page.context().close();
});

test("should let a room be silent", async () => {
  const ann = await account(url, "Ann");
  const ken = await account(url, "Ken");
  const { roomId } = await direct(ann, ken);
  const visitor = await Visitor.open(browser, url);
  const { page } = visitor;
  await visitor.openSignedIn(ann, `/r/${roomId}`);
  await openDetails(page);

  await page.getByRole("radio", { name: "Nothing" }).click();
  await page.getByRole("button", { name: "Mute for 8 hours" }).click();
  await page.getByRole("button", { name: /^Muted until/ }).waitFor();

  const settings = await ann.api.roomNotificationSettings(roomId);
  expect(settings.level).toBe("none");
  expect(Date.parse(settings.mutedUntil ?? "")).toBeGreaterThan(Date.now() + 7 * 3_600_000);
  await page.context().close();
});
