import type { Browser } from "playwright-core";
import { afterAll, beforeAll, inject, test } from "vitest";
import { account, direct, sendMany } from "../src/accounts.js";
import { launchFullBrowser, Visitor } from "../src/browser.js";

const url = inject("url");
const TRIES = 5;
/** "Slow 4G" as Lighthouse has it: 150 ms there and back, 1.6 Mbit/s down, 750 kbit/s up. */
const SLOW_4G = {
  offline: false,
  latency: 150,
  downloadThroughput: (1.6 * 1024 * 1024) / 8,
  uploadThroughput: (750 * 1024) / 8,
};
let browser: Browser;

beforeAll(async () => {
  browser = await launchFullBrowser();
});
afterAll(() => browser.close());

/**
 * Milliseconds from the address to the first and the largest paint, and to what `ready` selects. The page itself
 * looks for that in each frame: Playwright's own way to wait takes the page 25 ms.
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
  // The browser tells of paints when it has time, and what is still on its way may be larger.
  await page.waitForLoadState("networkidle");
  await page.locator("html[data-largest][data-usable]").waitFor({ state: "attached" });
  const times = await page.evaluate(() => {
    const first = performance.getEntriesByName("first-contentful-paint")[0]?.startTime;
    const { largest, usable } = document.documentElement.dataset;
    return { first: first ?? Number.NaN, largest: Number(largest), usable: Number(usable) };
  });
  // As somebody leaves: a page that is only closed does not hear of it.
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
  // No worker, whose requests would not be slow. What is cached is so by the browser.
  const stranger = await Visitor.open(browser, url, { serviceWorkers: "block" });
  const visitor = await Visitor.open(browser, url, { serviceWorkers: "block" });
  await visitor.signIn(ann, `/r/${roomId}`);
  /** Until it stands where it opens, the list is on the page and not to be seen. */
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
}, 300_000);
