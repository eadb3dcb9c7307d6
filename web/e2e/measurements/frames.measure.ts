import type { Browser, CDPSession, Locator, Page } from "@playwright/test";
import { type Account, account, sendMany } from "../src/accounts.js";
import { composer, message, Visitor, WITH_SERVICE_WORKER } from "../src/browser.js";
import { launchFullBrowser } from "../src/chromium.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
const COUNT = Number(process.env["COUNT"] ?? 100_000);
/** The number of live messages in one day. */
const DAY = Number(process.env["DAY"] ?? 30_000);
/** The slowdown factor of a slow laptop. */
const SLOWER = 4;
const FRAMES = 200;
const TEXT = "The quick brown fox jumps. ".repeat(3);
let browser: Browser;

test.beforeAll(async () => {
  browser = await launchFullBrowser();
});
test.afterAll(() => browser.close());

/**
 * Measures main thread time per frame or keystroke, in milliseconds on a slow laptop; a frame has
 * 16.7. It multiplies CPU time, because the browser's own throttling uses wall time and would
 * include other load on the machine.
 */
async function cost(page: Page, what: string, times: number, doing: () => Promise<unknown>) {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Performance.enable", { timeDomain: "threadTicks" });
  const before = await metrics(devtools);
  await doing();
  const after = await metrics(devtools);
  await devtools.detach();
  const each = (name: string) => {
    const seconds = (after.get(name) ?? Number.NaN) - (before.get(name) ?? Number.NaN);
    return Math.round((10_000 * SLOWER * seconds) / times) / 10;
  };
  return {
    what,
    "all ms": each("TaskDuration"),
    "script ms": each("ScriptDuration"),
    "style ms": each("RecalcStyleDuration"),
    "layout ms": each("LayoutDuration"),
  };
}

async function metrics(devtools: CDPSession): Promise<ReadonlyMap<string, number>> {
  const { metrics } = await devtools.send("Performance.getMetrics");
  return new Map(metrics.map(({ name, value }) => [name, value]));
}

/**
 * Simulates fast wheel scrolling at 2,500 pixels per second, regardless of the actual frame rate.
 */
function scroll(page: Page, direction: 1 | -1): Promise<void> {
  return page.getByRole("log").evaluate(
    async (log, { frames, step }) => {
      for (let i = 0; i < frames; i++) {
        log.dispatchEvent(new WheelEvent("wheel", { deltaY: step, bubbles: true }));
        log.scrollBy(0, step); // relative, because the list also moves when older messages load
        await new Promise(requestAnimationFrame);
      }
    },
    { frames: FRAMES, step: direction * 42 },
  );
}

function write(area: Locator): Promise<void> {
  return area.pressSequentially(TEXT, { delay: 50 });
}

async function heapMb(devtools: CDPSession): Promise<number> {
  await devtools.send("HeapProfiler.collectGarbage");
  const { usedSize } = await devtools.send("Runtime.getHeapUsage");
  return Math.round(usedSize / 1e5) / 10;
}

async function roomOf(ann: Account, ken: Account): Promise<string> {
  const { roomId } = await ann.api.createRoom({
    ...{ roomType: "group", name: "Long", memberIds: [ken.userId] },
  });
  const contents = Array.from({ length: COUNT }, (_, i) => `h${i + 1} ${"word ".repeat(i % 23)}`);
  await sendMany(url, ann, roomId, contents);
  await expect
    .poll(async () => (await ann.api.room(roomId)).lastSeq, { timeout: 120_000 })
    .toBe(COUNT);
  await ken.api.markRead(roomId, COUNT);
  return roomId;
}

test("what frames and a day of messages cost in a long room", async () => {
  test.setTimeout(900_000);
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const roomId = await roomOf(ann, ken);
  const visitor = await Visitor.openIn(browser, url, {
    ...WITH_SERVICE_WORKER,
    viewport: { width: 1440, height: 900 },
  });
  const { page } = visitor;
  await visitor.signIn(ken, `/r/${roomId}`);
  await message(page, `h${COUNT}`).waitFor();

  const rows = [
    await cost(page, "a frame of scrolling up", FRAMES, () => scroll(page, -1)),
    await cost(page, "a frame of scrolling down", FRAMES, () => scroll(page, 1)),
    await cost(page, "a key", TEXT.length, () => write(composer(page))),
  ];
  // The browser's baseline cost on this machine.
  const empty = await page.context().newPage();
  await empty.setContent(
    `<textarea></textarea><div role="log" style="height: 800px; overflow: auto">${"<p>word</p>".repeat(2000)}</div>`,
  );
  const area = empty.locator("textarea");
  rows.push(await cost(empty, "a frame in an empty page", FRAMES, () => scroll(empty, 1)));
  rows.push(await cost(empty, "a key in an empty page", TEXT.length, () => write(area)));
  await empty.close();

  // At the end, the list follows new messages.
  await page.getByRole("log").evaluate((log) => log.scrollTo(0, log.scrollHeight));
  await message(page, `h${COUNT}`).waitFor();
  const devtools = await page.context().newCDPSession(page);
  const heaps = [await heapMb(devtools)];
  for (let sent = 0; sent < DAY; sent += DAY / 5) {
    const contents = Array.from(
      { length: DAY / 5 },
      (_, i) => `d${sent + i + 1} ${"word ".repeat(i % 23)}`,
    );
    // The list would stop at another user's burst.
    await sendMany(url, ken, roomId, contents);
    await message(page, `d${sent + DAY / 5}`).waitFor({ timeout: 120_000 });
    heaps.push(await heapMb(devtools));
  }
  // biome-ignore-start lint/suspicious/noConsole: to be read is what it is for
  console.table(rows);
  console.log(`heap after a collection, MB, every ${DAY / 5} live messages: ${heaps.join(" · ")}`);
  // biome-ignore-end lint/suspicious/noConsole: to be read is what it is for
});
