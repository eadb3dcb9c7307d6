import type { Browser } from "@playwright/test";
import { account, direct, sendMany } from "../src/accounts.js";
import { Visitor } from "../src/browser.js";
import { launchFullBrowser } from "../src/chromium.js";
import { sharedServer } from "../src/shared-server.js";
import { test } from "../src/test.js";

const url = sharedServer.url;
const TRIES = 5;
/** Lighthouse's "Slow 4G": 150 ms round trip, 1.6 Mbit/s down, 750 kbit/s up. */
const SLOW_4G = {
  offline: false,
  latency: 150,
  downloadThroughput: (1.6 * 1024 * 1024) / 8,
  uploadThroughput: (750 * 1024) / 8,
};
let browser: Browser;

test.beforeAll(async () => {
  browser = await launchFullBrowser();
});
test.afterAll(() => browser.close());

/**
 * Measures the milliseconds from navigation to the first paint, the largest paint, and the `ready`
 * selector. The page polls for the selector in each frame, because Playwright's waiting costs it 25
 * ms.
 */
async function open(visitor: Visitor, path: string, ready: string, cached = false) {
  const page = await visitor.page.context().newPage();
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Network.enable");
  if (!cached) {
    await devtools.send("Network.clearBrowserCache");
  }
  await devtools.send("Network.emulateNetworkConditions", SLOW_4G);
  await page.addInitScript((requested) => {
    new PerformanceObserver((list) => {
      document.documentElement.dataset["largest"] = String(list.getEntries().at(-1)?.startTime);
    }).observe({ type: "largest-contentful-paint", buffered: true });
    const check = () => {
      if (document.querySelector(requested)) {
        document.documentElement.dataset["usable"] = String(performance.now());
      } else {
        requestAnimationFrame(check);
      }
    };
    check();
  }, ready);
  await page.goto(path);
  // Paint entries are reported late, and content that is still loading may be larger.
  await page.waitForLoadState("networkidle");
  await page.locator("html[data-largest][data-usable]").waitFor({ state: "attached" });
  const times = await page.evaluate(() => {
    const first = performance.getEntriesByName("first-contentful-paint")[0]?.startTime;
    const { largest, usable } = document.documentElement.dataset;
    return { first: first ?? Number.NaN, largest: Number(largest), usable: Number(usable) };
  });
  // Navigate away first, because a page that is just closed gets no event.
  await page.goto("about:blank");
  await page.close();
  return times;
}

async function row(what: string, once: () => ReturnType<typeof open>) {
  const tries: Awaited<ReturnType<typeof open>>[] = [];
  for (let i = 0; i < TRIES; i++) {
    tries.push(await once());
  }
  const median = (name: "first" | "largest" | "usable") =>
    Math.round(tries.map((item) => item[name]).sort((a, b) => a - b)[TRIES >> 1] ?? Number.NaN);
  return {
    what,
    "first paint ms": median("first"),
    "largest paint ms": median("largest"),
    "usable ms": median("usable"),
  };
}

test("how long the page takes to open at slow 4G", async () => {
  const ann = await account(url, "Ann");
  const { roomId } = await direct(ann, await account(url, "Ken"));
  await sendMany(
    url,
    ann,
    roomId,
    Array.from({ length: 200 }, (_, i) => `h${i + 1} ${"word ".repeat(i % 23)}`),
  );
  await ann.api.markRead(roomId, 200);
  // Block the service worker, whose requests are not throttled. Only the HTTP cache is used.
  const stranger = await Visitor.openIn(browser, url, { serviceWorkers: "block" });
  const visitor = await Visitor.openIn(browser, url, { serviceWorkers: "block" });
  await visitor.signIn(ann, `/r/${roomId}`);
  /** The list is rendered but invisible until it reaches its initial position. */
  const messages = "[role=log][aria-busy=false] [data-index]";
  await visitor.page.locator(messages).first().waitFor();
  const rows = [
    await row("sign-in, first visit", () => open(stranger, "/", "input[name=username]")),
    await row("a conversation, first visit", async () => {
      await visitor.page.evaluate(() => localStorage.clear());
      return await open(visitor, `/r/${roomId}`, messages);
    }),
    await row("a conversation, next visit", () => open(visitor, `/r/${roomId}`, messages, true)),
  ];
  // biome-ignore lint/suspicious/noConsole: to be read is what it is for
  console.table(rows);
});
