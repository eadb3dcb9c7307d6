import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type Account, account, sendMany } from "../src/accounts.js";
import { message, messages, NEW_CONTEXT, Visitor } from "../src/browser.js";
import { KodamaServer } from "../src/server.js";

/** The number of messages that are already read. */
const READ = 200;
/** The tolerance for movement of the reading position, in pixels. */
const TOLERANCE = 2;
/** The "Slow 4G" preset of the browser's developer tools. */
const SLOW = {
  offline: false,
  latency: 562.5,
  downloadThroughput: 180_000,
  uploadThroughput: 84_375,
};
let server: KodamaServer;
let url: string;
let ann: Account;
let ken: Account;

beforeAll(async () => {
  // Not the shared server: indexing these messages would delay the searches of other tests.
  server = await KodamaServer.start();
  url = server.url;
  await account(url, "Admin");
  [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
});
afterAll(() => server.close());

/** Creates a room in which Ken has this many unread messages. */
async function roomWith(unread: number): Promise<string> {
  const { roomId } = await ann.api.createRoom({
    roomType: "group",
    name: `${unread} unread`,
    memberIds: [ken.userId],
  });
  const words = (i: number) => (i % 3 === 0 ? "また明日。" : "word ").repeat((i * 7919) % 41);
  const contents = Array.from({ length: READ + unread }, (_, i) => `h${i + 1} ${words(i)}`.trim());
  await sendMany(url, ann, roomId, contents);
  await expect.poll(async () => (await ann.api.room(roomId)).lastSeq).toBe(READ + unread);
  await ken.api.markRead(roomId, READ);
  return roomId;
}

/** The position of the unread divider. */
interface Line {
  /** The pixels from the top of the window. */
  readonly top: number;
  /** The distance from the top of the list, as a fraction of its height. */
  readonly part: number;
}

/**
 * Runs in the page and records the divider's painted position in each frame, which only these
 * observers report.
 */
function watchUnreadDivider(): void {
  const lines: Line[] = [];
  Object.assign(window, { lines });
  const check = () => {
    const log = document.querySelector("[role=log][aria-busy=false]");
    const line = log?.querySelector("[data-testid=new-line]");
    if (log && line) {
      const observer = new IntersectionObserver((seen) => {
        const boxOf = (element: Element) =>
          seen.find((entry) => entry.target === element)?.boundingClientRect;
        const [box, around] = [boxOf(line), boxOf(log)];
        if (box && around) {
          lines.push({ top: box.top, part: (box.top - around.top) / around.height });
        }
        observer.disconnect();
      });
      observer.observe(line);
      observer.observe(log);
    }
    requestAnimationFrame(check);
  };
  check();
}

interface Seen {
  readonly first: Line;
  readonly last: Line;
  /** The distance between the highest and lowest positions. */
  readonly moved: number;
  /** All positions in order, for the failure message. */
  readonly places: string;
}

/** Waits for the network to be idle, then returns the divider's positions since the last call. */
async function seen(page: Page): Promise<Seen> {
  await page.waitForLoadState("networkidle");
  return page.evaluate(async () => {
    const { lines } = window as unknown as { readonly lines: Line[] };
    for (let i = 0; i < 10; i++) {
      await new Promise(requestAnimationFrame);
    }
    const [first] = lines;
    const last = lines.at(-1);
    if (!first || !last) {
      throw new Error("there is no line of new messages");
    }
    const tops = lines.map((line) => line.top);
    const places = lines
      .map(({ top, part }) => `${top} (${part.toFixed(3)})`)
      .filter((place, i, all) => place !== all[i - 1])
      .join(", ");
    lines.length = 0;
    return { first, last, moved: Math.max(...tops) - Math.min(...tops), places };
  });
}

const below = (page: Page) =>
  page.getByRole("log").evaluate((log) => log.scrollHeight - log.clientHeight - log.scrollTop);

for (const [unread, network] of [
  [3, "fast"],
  [30, "fast"],
  [300, "fast"],
  [30_000, "fast"],
  [3, "slow"],
  [300, "slow"],
] as const) {
  test(`should open at the first of ${unread} unread messages on a ${network} network`, async () => {
    const roomId = await roomWith(unread);
    const visitor = await Visitor.open(url, NEW_CONTEXT);
    const { page } = visitor;
    await visitor.openSignedIn(ken);
    await page.addInitScript(watchUnreadDivider);
    if (network === "slow") {
      const devtools = await page.context().newCDPSession(page);
      await devtools.send("Network.enable");
      await devtools.send("Network.emulateNetworkConditions", SLOW);
    }
    await page.goto(`/r/${roomId}`);
    await message(page, `h${READ + 1}`).waitFor();

    const { first, moved, places } = await seen(page);

    expect(moved, places).toBeLessThanOrEqual(TOLERANCE);
    if (unread === 3) {
      // All unread messages fit, so the list is at its end.
      expect(first.part).toBeGreaterThan(0);
      expect(await below(page)).toBeLessThanOrEqual(1);
      await message(page, `h${READ + 3}`).waitFor();
    } else {
      // A banner that appears above the list at this moment moves the list's edge, but not the
      // divider.
      expect(first.part).toBeGreaterThan(0.27);
      expect(first.part).toBeLessThan(0.34);
    }
    await page.context().close();
  });
}

test("keeps the first unread message in place through layout changes", async () => {
  const roomId = await roomWith(300);
  const visitor = await Visitor.open(url, NEW_CONTEXT);
  const { page } = visitor;
  await visitor.openSignedIn(ken);
  await page.addInitScript(watchUnreadDivider);
  await page.goto(`/r/${roomId}`);
  await message(page, `h${READ + 1}`).waitFor();
  const { top } = (await seen(page)).last;

  // Change the font, narrow the window, and grow a row above, as a loading image would.
  await page.getByRole("log").evaluate((log) => {
    log.style.fontFamily = "monospace";
  });
  expect(Math.abs((await seen(page)).last.top - top)).toBeLessThanOrEqual(TOLERANCE);
  await page.setViewportSize({ width: 900, height: 800 });
  expect(Math.abs((await seen(page)).last.top - top)).toBeLessThanOrEqual(TOLERANCE);
  await messages(page)
    .filter({ hasText: `h${READ - 1}` })
    .evaluate((article) => {
      article.style.paddingBottom = "300px";
    });
  expect(Math.abs((await seen(page)).last.top - top)).toBeLessThanOrEqual(TOLERANCE);
  // An on-screen keyboard reduces the height.
  await page.setViewportSize({ width: 900, height: 500 });
  expect(Math.abs((await seen(page)).last.top - top)).toBeLessThanOrEqual(TOLERANCE);
});

test("opens with the first unread message at the top on a phone", async () => {
  const roomId = await roomWith(30);
  const visitor = await Visitor.open(url, {
    ...NEW_CONTEXT,
    viewport: { width: 390, height: 780 },
  });
  const { page } = visitor;
  await visitor.openSignedIn(ken);
  await page.addInitScript(watchUnreadDivider);
  await page.goto(`/r/${roomId}`);
  await message(page, `h${READ + 1}`).waitFor();
  const { first, moved, places } = await seen(page);
  expect(first.part).toBeLessThan(0.08);
  expect(moved, places).toBeLessThanOrEqual(TOLERANCE);
});

test("marks messages as read only in a focused window, and keeps the divider", async () => {
  const roomId = await roomWith(30);
  const visitor = await Visitor.open(url, NEW_CONTEXT);
  const { page } = visitor;
  await visitor.openSignedIn(ken);
  await page.addInitScript(() => {
    document.hasFocus = () => document.documentElement.dataset["focus"] === "yes";
  });
  await page.goto(`/r/${roomId}`);
  await message(page, `h${READ + 1}`).waitFor();
  await page.waitForLoadState("networkidle");
  expect((await ken.api.room(roomId)).readSeq).toBe(READ);

  await page.evaluate(() => {
    document.documentElement.dataset["focus"] = "yes";
    dispatchEvent(new Event("focus"));
  });
  await expect.poll(async () => (await ken.api.room(roomId)).readSeq).toBeGreaterThan(READ);
  expect(await page.getByTestId("new-line").textContent()).toBe("30 new");
});
