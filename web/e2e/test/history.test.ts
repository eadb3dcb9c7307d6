import { randomUUID } from "node:crypto";
import type { Page } from "@playwright/test";
import { type Account, account, direct, sendMany } from "../src/accounts.js";
import {
  countNow,
  delivery,
  jump,
  message,
  messages,
  NEW_CONTEXT,
  sendMessage,
  Visitor,
} from "../src/browser.js";
import { KodamaServer } from "../src/server.js";
import { eventually, expect, test } from "../src/test.js";

const COUNT = 10_000;
/**
 * The pixels per wheel step. Less than half the list's height, so that a reference message stays
 * rendered.
 */
const TURN = 250;
let server: KodamaServer;
let url: string;
let ann: Account;
let ken: Account;
let roomId: string;

test.beforeAll(async () => {
  // Not the shared server: indexing these messages would delay the searches of other tests.
  server = await KodamaServer.start();
  url = server.url;
  await account(url, "Admin");
  [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  ({ roomId } = await direct(ann, ken));
  const contents = Array.from({ length: COUNT }, (_, i) => content(i + 1));
  await sendMany(url, ann, roomId, contents);
  await eventually(async () => expect((await ann.api.room(roomId)).lastSeq).toBe(COUNT), 120_000);
  // The app does the same for messages that the user sends.
  await ann.api.markRead(roomId, COUNT);
});
test.afterAll(() => server.close());

/** Realistic, varying lengths, so that row heights must be measured. */
function content(n: number): string {
  const word = n % 3 === 0 ? "また明日。" : "word ";
  return `h${n} ${word.repeat((n * 7919) % 41)}`.trim();
}

interface Position {
  readonly name: string;
  readonly top: number;
  readonly scrollTop: number;
}

/**
 * Waits until the list is still, then returns the position of the named message, or of one in the
 * middle.
 */
function settled(page: Page, name?: string): Promise<Position> {
  return page.getByRole("log").evaluate(async (log, requested) => {
    const measure = () => {
      const box = log.getBoundingClientRect();
      for (const article of log.querySelectorAll("article")) {
        const named = /h\d+/.exec(article.textContent ?? "")?.[0];
        const { top } = article.getBoundingClientRect();
        const fits = requested === undefined ? top - box.top >= 60 : named === requested;
        if (named !== undefined && fits) {
          return { name: named, top: top - box.top, scrollTop: log.scrollTop };
        }
      }
      return undefined;
    };
    let before = "";
    for (let same = 0; same < 5;) {
      await new Promise(requestAnimationFrame);
      const now = JSON.stringify(measure());
      same = now === before ? same + 1 : 0;
      before = now;
    }
    const place = measure();
    if (place === undefined) {
      throw new Error(`${requested ?? "every message"} is gone from the page`);
    }
    return place;
  }, name);
}

/**
 * Returns the numbers of the rendered messages once the list is still, and asserts that they are
 * consecutive.
 */
async function numbers(page: Page): Promise<readonly number[]> {
  await settled(page);
  const texts = await messages(page).allInnerTexts();
  const all = texts.flatMap((text) => /\bh(\d+)/.exec(text)?.[1] ?? []).map(Number);
  expect(all).toEqual(all.map((_, i) => (all[0] ?? 0) + i));
  return all;
}

/** Scrolls by this many pixels at once, like dragging the scrollbar. */
function drag(page: Page, pixels: number): Promise<void> {
  return page.getByRole("log").evaluate((log, by) => {
    log.scrollTop += by;
  }, pixels);
}

test("opens at the first unread message and marks only seen messages as read", async () => {
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  await visitor.openSignedIn(ken, `/r/${roomId}`);
  await page.getByTestId("new-line").waitFor();
  expect((await numbers(page))[0]).toBe(1);
  const readSeq = async () => (await ken.api.room(roomId)).readSeq;
  await expect.poll(readSeq).toBeGreaterThan(0);
  expect(await readSeq()).toBeLessThan(50);

  // The divider stays where reading began, so it scrolls out of view.
  await drag(page, 8_000);
  expect((await numbers(page))[0]).toBeGreaterThan(30);
  expect(await countNow(page.getByTestId("new-line"))).toBe(0);

  await jump(page).click();
  await message(page, `h${COUNT}`).waitFor();
  await expect.poll(readSeq).toBe(COUNT);
});

test("scrolls up through ten thousand messages without a jump", async () => {
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  await visitor.openSignedIn(ann, `/r/${roomId}`);
  await message(page, `h${COUNT}`).waitFor();
  await page.getByRole("log").hover();

  let oldest = COUNT;
  for (let turn = 0; turn < 30; turn++) {
    const mark = await settled(page);
    await page.mouse.wheel(0, -TURN);
    const after = await settled(page, mark.name);
    const moved = after.top - mark.top;
    expect(Math.abs(moved - Math.min(TURN, mark.scrollTop)), `turn ${turn}`).toBeLessThan(3);
    oldest = Number(after.name.slice(1));
    // Only rows near the viewport are rendered.
    expect(await messages(page).count()).toBeLessThan(100);
  }
  expect(oldest).toBeLessThan(COUNT - 50);

  await jump(page).click();
  await message(page, `h${COUNT}`).waitFor();
  await jump(page).waitFor({ state: "detached" });
});

test("scrolls far up and back down while keeping only nearby messages", async () => {
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  await visitor.openSignedIn(ann, `/r/${roomId}`);
  await message(page, `h${COUNT}`).waitFor();

  let oldest = COUNT;
  while (oldest > COUNT - 3_000) {
    await drag(page, -1_000_000);
    oldest = (await numbers(page))[0] ?? 0;
  }

  // The newest messages were evicted, and load again in order on the way down.
  let newest = 0;
  for (let turn = 0; newest < oldest + 2_500 && turn < 500; turn++) {
    await drag(page, 8_000);
    newest = (await numbers(page)).at(-1) ?? 0;
  }
  expect(newest).toBeGreaterThanOrEqual(oldest + 2_500);

  // A new message updates the jump button and does not move the reading position.
  const mark = await settled(page);
  const name = (await jump(page).getAttribute("title")) ?? "";
  const more = Number(/([\d,]+) more/.exec(name)?.[1]?.replace(",", ""));
  await ken.api.sendMessage(roomId, { clientId: randomUUID(), content: "from far below" });
  await page.getByRole("button", { name: `${(more + 1).toLocaleString("en")} more` }).waitFor();
  expect((await settled(page, mark.name)).top).toBe(mark.top);
  await jump(page).click();
  await message(page, "from far below").waitFor();

  // Sending a message scrolls to the end.
  do {
    await drag(page, -1_000_000);
    [oldest] = (await numbers(page)) as [number];
  } while (oldest > COUNT - 3_000);
  await sendMessage(page, "and an answer");
  await delivery(page, "and an answer", "acked").waitFor();
  await message(page, `h${COUNT}`).waitFor();
  await ken.api.sendMessage(roomId, { clientId: randomUUID(), content: "at once" });
  await message(page, "at once").waitFor();
});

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
    const visitor = await Visitor.open(url, network === "slow" ? NEW_CONTEXT : {});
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
  });
}

test("keeps the first unread message in place through layout changes", async () => {
  const roomId = await roomWith(300);
  const visitor = await Visitor.open(url);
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
  const visitor = await Visitor.open(url, { viewport: { width: 390, height: 780 } });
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
  const visitor = await Visitor.open(url);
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
  await expect(page.getByTestId("new-line")).toHaveText("30 new");
});
