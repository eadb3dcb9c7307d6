import type { Browser } from "@playwright/test";
import { account, direct } from "../src/accounts.js";
import { composer, message, openSettings, Visitor, WITH_SERVICE_WORKER } from "../src/browser.js";
import { sharedFullBrowser } from "../src/chromium.js";
import { makeRemindersDue } from "../src/database.js";
import { skipIfMissing } from "../src/executables.js";
import { PushService } from "../src/push-service.js";
import {
  deliver,
  dispatch,
  serviceWorkerOf,
  shown,
  subscribeLocally,
} from "../src/service-worker.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
let browser: Browser;
let service: PushService;

test.beforeAll(async () => {
  browser = await sharedFullBrowser();
});
test.beforeEach(async () => {
  service = await PushService.start();
});
test.afterEach(() => service.close());

test("shows a notification for a message received in the background, and opens it", async () => {
  skipIfMissing("postgresql");
  const ann = await account(url, "Ann");
  const ken = await account(url, "Ken");
  const { roomId } = await direct(ann, ken);
  const visitor = await Visitor.openIn(browser, url, {
    ...WITH_SERVICE_WORKER,
    permissions: ["notifications"],
  });
  const { page } = visitor;
  await page.addInitScript(subscribeLocally, service.subscription());
  await visitor.openSignedIn(ann);
  const worker = await serviceWorkerOf(page);

  // Push is offered once by an in-app prompt. Afterwards it is a setting.
  await page.getByRole("button", { name: "Turn on" }).click();
  await page.getByRole("button", { name: "Turn on" }).waitFor({ state: "detached" });
  await openSettings(page);
  await page.getByRole("switch", { name: "On this device", checked: true }).waitFor();
  // Hide the page, so that it reports no message as seen.
  await page.evaluate(() => {
    Object.defineProperty(document, "visibilityState", { get: () => "hidden" });
  });

  await ken.api.sendMessage(roomId, { clientId: crypto.randomUUID(), content: "満開です 🌸" });
  const push = await service.next();
  expect(push.headers).toMatchObject({ "content-encoding": "aes128gcm", topic: `room-${roomId}` });
  const payload = service.decrypt(push.body);
  expect(JSON.parse(payload)).toMatchObject({ title: ken.displayName, body: "満開です 🌸" });

  await deliver(page, worker, payload);
  const expected = { title: ken.displayName, body: "満開です 🌸", tag: `room-${roomId}` };
  await expect.poll(() => shown(worker)).toEqual([expected]);

  await dispatch(worker, "notificationclick");
  await composer(page).waitFor();
  await message(page, "満開です 🌸").waitFor();
  expect(new URL(page.url()).pathname).toBe(`/r/${roomId}/1`);
  expect(await shown(worker)).toEqual([]);

  // The notification of a reply opens its thread at that reply.
  await openSettings(page);
  const reply = {
    clientId: crypto.randomUUID(),
    content: `@${ann.username} 見に来て`,
    threadSeq: 1,
  };
  await ken.api.sendMessage(roomId, reply);
  await deliver(page, worker, service.decrypt((await service.next()).body));
  await expect.poll(() => shown(worker)).toHaveLength(1);
  await dispatch(worker, "notificationclick");
  await message(page, "見に来て").waitFor();
  expect(new URL(page.url()).pathname).toBe(`/r/${roomId}/thread/1/2`);

  // A reminder opens its message.
  await openSettings(page);
  const { messageId } = await ann.api.changes.message(roomId, 1);
  await ann.api.setReminder(messageId, new Date(Date.now() + 86_400_000).toISOString());
  await makeRemindersDue(sharedServer.dataDirectory, ann.userId);
  await deliver(page, worker, service.decrypt((await service.next()).body));
  await expect.poll(() => shown(worker)).toHaveLength(1);
  await dispatch(worker, "notificationclick");
  await page.waitForURL(`/r/${roomId}/1`);
});
