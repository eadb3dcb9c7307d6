import type { Browser, Page, Worker } from "@playwright/test";
import { account, direct } from "../src/accounts.js";
import {
  button,
  composer,
  delivery,
  message,
  sendMessage,
  signOut,
  Visitor,
  WITH_SERVICE_WORKER,
} from "../src/browser.js";
import { sharedFullBrowser } from "../src/chromium.js";
import { PushService } from "../src/push-service.js";
import { checkScreen } from "../src/screens.js";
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

/** Ann turns on notifications and closes the app. */
async function closedApp() {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const { roomId } = await direct(ann, ken);
  const visitor = await Visitor.openIn(browser, url, {
    ...WITH_SERVICE_WORKER,
    permissions: ["notifications"],
  });
  const { page } = visitor;
  await page.addInitScript(subscribeLocally, service.subscription());
  await visitor.openSignedIn(ann);
  const worker = await serviceWorkerOf(page);
  await button(page, "Turn on").click();
  await button(page, "Turn on").waitFor({ state: "detached" });
  await page.goto("about:blank");
  const receive = async (content: string, threadSeq?: number) => {
    await ken.api.sendMessage(roomId, { clientId: crypto.randomUUID(), content, threadSeq });
    await deliver(page, worker, service.decrypt((await service.next()).body));
    expect(await shown(worker)).toMatchObject([{ body: content.replace(ann.username, "Ann") }]);
  };
  const replies = async () =>
    (await ken.api.messages(roomId)).messages.filter(({ userId }) => userId === ann.userId);
  return { ann, ken, roomId, visitor, page, worker, receive, replies };
}

function reply(worker: Worker, text: string): Promise<void> {
  return dispatch(worker, "notificationclick", { action: "reply", reply: text });
}

/** Expires the stored access token. Returns the stored refresh token. */
function expireAccessToken(worker: Worker): Promise<string> {
  return worker.evaluate(
    () =>
      new Promise<string>((resolve) => {
        const opening = indexedDB.open("kodama");
        opening.onsuccess = () => {
          const store = opening.result.transaction("session", "readwrite").objectStore("session");
          const stored = store.get("session");
          stored.onsuccess = () =>
            store.put({ ...stored.result, renewAtMs: 0, expiresAtMs: 0 }, "session");
          store.transaction.oncomplete = () => resolve(stored.result.refreshToken);
        };
      }),
  );
}

/** Makes the worker lose the requests or the responses when it sends a message. */
async function lose(worker: Worker, what: "requests" | "responses" | "nothing"): Promise<void> {
  await worker.evaluate((lost) => {
    const original: typeof fetch = Object.getPrototypeOf(globalThis).fetch.bind(globalThis);
    globalThis.fetch = async (input, init) => {
      if (lost === "nothing" || !String(input).endsWith("/messages")) {
        return original(input, init);
      }
      if (lost === "responses") {
        await original(input, init);
      }
      throw new TypeError("Failed to fetch");
    };
  }, what);
}

test("sets the badge, marks as read, replies and resubscribes with no page open", async () => {
  const { ann, roomId, page, worker, receive, replies } = await closedApp();
  // The Badging API has no getter.
  await worker.evaluate("void (navigator.setAppBadge = async (count) => { self.badge = count; })");

  await receive(`@${ann.username} lunch?`);
  await expect.poll(() => worker.evaluate("self.badge")).toBe(1);
  await expect
    .poll(() =>
      worker.evaluate(
        "registration.getNotifications().then(([first]) => first.actions.map(({ title }) => title))",
      ),
    )
    .toEqual(["Reply", "Mark as read"]);
  await dispatch(worker, "notificationclick", { action: "read" });
  expect(await ann.api.room(roomId)).toMatchObject({ unread: 0, readSeq: 1 });
  await expect.poll(() => worker.evaluate("self.badge")).toBe(0);

  service.close();
  service = await PushService.start();
  await worker.evaluate(subscribeLocally, service.subscription());
  await dispatch(worker, "pushsubscriptionchange");

  await receive(`@${ann.username} soba?`, 1);
  const refreshToken = await expireAccessToken(worker);
  await reply(worker, "行きます");
  await expect.poll(replies).toMatchObject([{ content: "行きます", threadSeq: 1 }]);
  expect((await ann.api.room(roomId)).unreadMentions ?? 0).toBe(0);

  // The page continues with the refresh token that the worker has stored.
  expect(await expireAccessToken(worker)).not.toBe(refreshToken);
  await page.goto(`/r/${roomId}/thread/1`);
  await message(page, "行きます").waitFor();
});

test("sends a reply exactly once after network failures, and keeps a rejected one", async () => {
  const { roomId, page, worker, receive, replies } = await closedApp();
  const contents = async () => (await replies()).map(({ content }) => content);

  await receive("Are you there?");
  await lose(worker, "requests");
  await reply(worker, "In a tunnel");
  expect(await shown(worker)).toMatchObject([{ body: "In a tunnel" }]);
  await lose(worker, "nothing");
  await dispatch(worker, "sync", { tag: "replies" });
  await expect.poll(contents).toEqual(["In a tunnel"]);
  await expect.poll(() => shown(worker)).toEqual([]);

  await receive("And now?");
  await lose(worker, "responses");
  await reply(worker, "Weak signal");
  await page.goto(`/r/${roomId}`);
  await sendMessage(page, "Arrived");
  await expect.poll(contents).toEqual(["In a tunnel", "Weak signal", "Arrived"]);
  await expect(message(page, "Weak signal")).toHaveCount(1);
  await expect.poll(() => shown(worker)).toEqual([]);

  await page.goto("about:blank");
  await lose(worker, "nothing");
  await receive("Tell me everything");
  await reply(worker, "Too long. ".repeat(500));
  expect(await shown(worker)).toMatchObject([{ title: "Your reply could not be sent." }]);
  await page.goto(`/r/${roomId}`);
  await delivery(page, "Too long.", "refused").waitFor();
});

test("holds a reply while another user is signed in", async () => {
  const { ann, ken, roomId, visitor, worker, receive, replies } = await closedApp();
  await receive("Is that Ann?");
  await visitor.storeSession(ken);

  await reply(worker, "Yes");
  await visitor.openSignedIn(ann);

  await expect.poll(replies).toMatchObject([{ content: "Yes" }]);
  expect((await ken.api.room(roomId)).lastSeq).toBe(2);
});

/** Posts a text and an image to the manifest's share target, as the system's share sheet does. */
async function share(page: Page): Promise<void> {
  const { share_target: target } = await (await fetch(`${url}/manifest.webmanifest`)).json();
  const buffer = Buffer.from(await (await fetch(`${url}/icons/kodama-192.png`)).arrayBuffer());
  await page.goto("about:blank");
  await page.setContent(`
    <form action="${url}/${target.action}" method="${target.method}" enctype="${target.enctype}" accept-charset="utf-8">
      <input name="${target.params.text}" value="Look at this">
      <input name="${target.params.files[0].name}" type="file"><button>Share</button>
    </form>`);
  await page
    .locator("[type=file]")
    .setInputFiles({ name: "木霊.png", mimeType: "image/png", buffer });
  await button(page, "Share").click();
}

test("receives a shared image, also before sign-in, and deletes an unused one at sign-out", async () => {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const { roomId } = await direct(ann, ken);
  const visitor = await Visitor.openIn(browser, url, WITH_SERVICE_WORKER);
  const { page } = visitor;
  await page.goto("/");
  await serviceWorkerOf(page);

  await share(page);
  await page.getByLabel("Username").waitFor();
  await visitor.signIn(ann, page.url());
  await page.getByText("木霊.png", { exact: true }).waitFor();
  await checkScreen(page, "share-image");
  await page.getByRole("main").getByRole("link", { name: "Ken" }).click();
  await composer(page).press("Control+Enter");
  await expect
    .poll(async () => (await ken.api.messages(roomId)).messages)
    .toMatchObject([{ content: "Look at this", files: [{ name: "木霊.png", width: 192 }] }]);
  // Signing out asks for confirmation until the page has received the acknowledgement.
  await delivery(page, "Look at this", "acked").waitFor();

  await page.goto("/share");
  await page.getByText("Nothing was received.").waitFor();
  await share(page);
  await page.getByText("木霊.png", { exact: true }).waitFor();
  await signOut(page);
  await page.getByLabel("Username").waitFor();
  expect(await page.evaluate(async () => (await caches.match("/share"))?.ok)).toBeUndefined();
});
