import type { Browser } from "@playwright/test";
import { account, direct, registeredInBrowser } from "../src/accounts.js";
import { delivery, sendMessage, Visitor } from "../src/browser.js";
import { launchFullBrowser } from "../src/chromium.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
/** The budget from navigation to a conversation that the user can read and write in. */
const MAX_USABLE_MS = 1_000;
const TRIES = 7;
let browser: Browser;

test.beforeAll(async () => {
  browser = await launchFullBrowser();
});
test.afterAll(() => browser.close());

test("shows a usable conversation within a second of navigation", { tag: "@long" }, async () => {
  const ann = await account(url, "Ann");
  const { roomId } = await direct(ann, await account(url, "Ken"));
  // Load everything over the network, without the HTTP cache or the service worker.
  const visitor = await Visitor.openIn(browser, url);
  await visitor.openSignedIn(ann, `/r/${roomId}`);
  await sendMessage(visitor.page, "Here we are");
  await delivery(visitor.page, "Here we are", "acked").waitFor();
  const context = visitor.page.context();
  const tries: number[] = [];
  for (let i = 0; i < TRIES; i++) {
    const page = await context.newPage();
    const devtools = await context.newCDPSession(page);
    await devtools.send("Network.enable");
    await devtools.send("Network.clearBrowserCache");
    await page.addInitScript(() => {
      const check = () => {
        const messages = document.querySelectorAll("[role=log] article");
        if (messages.length > 0 && document.querySelector("[data-message-input]") !== null) {
          document.documentElement.dataset["usableMs"] = String(performance.now());
        } else {
          requestAnimationFrame(check);
        }
      };
      check();
    });
    await page.goto(`/r/${roomId}`);
    const root = page.locator("html[data-usable-ms]");
    await root.waitFor({ state: "attached" });
    tries.push(Number(await root.getAttribute("data-usable-ms")));
    await page.close();
  }
  const median = tries.sort((a, b) => a - b)[TRIES >> 1];
  expect(median, `all: ${tries.map(Math.round)} ms`).toBeLessThan(MAX_USABLE_MS);
  await context.close();
});

test("rejects the token of a deactivated user within a second", { tag: "@long" }, async () => {
  const admin = await registeredInBrowser(url, sharedServer.admin);
  const eve = await account(url, "Eve");
  await eve.api.me();

  await admin.api.admin.changePerson(eve.userId, { deactivated: true });

  const status = () => eve.api.me().catch((rejection) => rejection.status);
  await expect.poll(status, { timeout: 1_000 }).toBe(401);
});
