import type { Browser, Page } from "@playwright/test";
import { account, direct, sendMany } from "../src/accounts.js";
import { message, Visitor, WITH_SERVICE_WORKER } from "../src/browser.js";
import { launchFullBrowser } from "../src/chromium.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
const COUNT = Number(process.env["COUNT"] ?? 100_000);
const STEP = COUNT / 10;
let browser: Browser;

test.beforeAll(async () => {
  browser = await launchFullBrowser();
});
test.afterAll(() => browser.close());

interface Step {
  /**
   * The time from requesting each page to rendering it, in milliseconds, including server time.
   */
  readonly pageMs: readonly number[];
  /** The longest gap between two frames while scrolling, in milliseconds. */
  readonly worstFrameMs: number;
}

/** Scrolls to the top repeatedly until message number `until` is loaded, or none is left. */
function scrollUp(page: Page, until: number): Promise<Step> {
  return page.getByRole("log").evaluate(async (log, until) => {
    const oldest = () => {
      const first = log.querySelector("article")?.textContent ?? "";
      return Number(/h(\d+)/.exec(first)?.[1] ?? Number.NaN);
    };
    const frame = () => new Promise(requestAnimationFrame);
    const pageMs: number[] = [];
    let worstFrameMs = 0;
    while (!(oldest() <= until)) {
      const began = performance.now();
      log.scrollTop = 0;
      // The reading position is preserved, so a prepended page increases `scrollTop`.
      for (let at = began; log.scrollTop < 100;) {
        await frame();
        const now = performance.now();
        worstFrameMs = Math.max(worstFrameMs, now - at);
        at = now;
        if (now - began > 10_000) {
          throw new Error(`no page before h${oldest()}`);
        }
        if (oldest() === 1) {
          return { pageMs, worstFrameMs };
        }
      }
      pageMs.push(performance.now() - began);
    }
    return { pageMs, worstFrameMs };
  }, until);
}

/** Returns the longest gap between two frames during full-speed scrolling. */
function scrollFast(page: Page): Promise<number> {
  return page.getByRole("log").evaluate(async (log) => {
    let worst = 0;
    let at = performance.now();
    for (let i = 0; i < 120; i++) {
      log.scrollTop += i < 60 ? 400 : -400;
      await new Promise(requestAnimationFrame);
      const now = performance.now();
      worst = Math.max(worst, now - at);
      at = now;
    }
    return worst;
  });
}

function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[values.length >> 1] ?? Number.NaN;
}

test("what a page of older messages costs, the further up the more", async () => {
  test.setTimeout(900_000);
  const ann = await account(url, "Ann");
  const ken = await account(url, "Ken");
  const { roomId } = await direct(ann, ken);
  const contents = Array.from({ length: COUNT }, (_, i) => `h${i + 1} ${"word ".repeat(i % 23)}`);
  await sendMany(url, ann, roomId, contents);
  await expect
    .poll(async () => (await ann.api.room(roomId)).lastSeq, { timeout: 60_000 })
    .toBe(COUNT);
  // Otherwise the room would open at its first message.
  await ann.api.markRead(roomId, COUNT);
  const visitor = await Visitor.openIn(browser, url, WITH_SERVICE_WORKER);
  const { page } = visitor;
  await visitor.signIn(ann, `/r/${roomId}`);
  await message(page, `h${COUNT}`).waitFor();
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Performance.enable");
  const busy = async () => {
    const { metrics } = await devtools.send("Performance.getMetrics");
    const value = (name: string) =>
      metrics.find((metric) => metric.name === name)?.value ?? Number.NaN;
    return { seconds: value("TaskDuration"), heap: value("JSHeapUsedSize") };
  };

  const rows = [];
  for (let until = COUNT - STEP; until >= 0; until -= STEP) {
    const before = await busy();
    const step = await scrollUp(page, Math.max(1, until));
    const after = await busy();
    rows.push({
      "down to": until,
      pages: step.pageMs.length,
      "page p50 ms": Math.round(median(step.pageMs)),
      "page max ms": Math.round(Math.max(...step.pageMs)),
      "CPU ms/page": Math.round((1000 * (after.seconds - before.seconds)) / step.pageMs.length),
      "CPU s": Math.round(10 * (after.seconds - before.seconds)) / 10,
      "scroll max ms": Math.round(await scrollFast(page)),
      "heap MB": Math.round(after.heap / 1e6),
    });
  }
  // biome-ignore lint/suspicious/noConsole: to be read is what it is for
  console.table(rows);
});
