import { randomUUID } from "node:crypto";
import type { Locator, Page } from "@playwright/test";
import { type Account, account, direct, registeredInBrowser, sendMany } from "../src/accounts.js";
import {
  countNow,
  message,
  openSearch,
  searchField,
  sidebar,
  signOut,
  Visitor,
  WITH_SERVICE_WORKER,
} from "../src/browser.js";
import { BLANK_PATH, type ContextOptions } from "../src/contexts.js";
import { openRow, rows } from "../src/inbox.js";
import { storedText } from "../src/offline-copy.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
const HOUR_MS = 3_600_000;
const NOT_STORED = "This conversation is not available offline.";

const copyOf = (page: Page) => expect.poll(() => storedText(page));
const roomLink = (page: Page, name: string) => sidebar(page).getByRole("link", { name });
const numbered = (count: number, prefix = "") =>
  Array.from({ length: count }, (_, i) => `${prefix}m${i + 1}.`);

async function team(options: ContextOptions = {}) {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const visitor = await Visitor.open(url, options);
  /** Creates a room with messages of Ken that Ann has read. */
  const createRoom = async (name: string, contents: readonly string[]) => {
    const { roomId } = await ken.api.createRoom({
      roomType: "group",
      name,
      memberIds: [ann.userId],
    });
    await sendMany(url, ken, roomId, contents);
    await read(ann, roomId, contents.length);
    return roomId;
  };
  return { ann, ken, visitor, page: visitor.page, createRoom };
}

async function read(reader: Account, roomId: string, seq: number): Promise<void> {
  await expect.poll(async () => (await reader.api.room(roomId)).lastSeq).toBe(seq);
  await reader.api.markRead(roomId, seq);
}

/** Opens a room whose first message is "secret", and waits until that is stored. */
async function withSecret() {
  const all = await team();
  const roomId = await all.createRoom("Plans", ["secret", "last"]);
  await all.visitor.openSignedIn(all.ann, `/r/${roomId}`);
  await copyOf(all.page).toContain("secret");
  return { ...all, roomId };
}

test("shows rooms, lists and messages offline with an expired token, until retention ends", async () => {
  const { ann, ken, visitor, page, createRoom } = await team(WITH_SERVICE_WORKER);
  const long = await createRoom("Long", numbered(130));
  const brief = await createRoom("Brief", [
    "**fleeting** note",
    `@${ann.username} fleeting question`,
  ]);
  await createRoom("Unopened", ["never seen", "preview"]);
  await (await registeredInBrowser(url, sharedServer.admin)).api.setRetention(brief, 1);
  await ann.api.saveMessage((await ann.api.changes.message(long, 2)).messageId);
  await ann.api.threads.follow(brief, 1);
  await ken.api.sendMessage(brief, {
    clientId: randomUUID(),
    content: "fleeting reply",
    threadSeq: 1,
  });
  await read(ann, brief, 3);
  await visitor.openSignedIn(ann, `/r/${long}`);
  await message(page, "m130.").waitFor();
  await roomLink(page, "Brief").click();
  for (const text of ["m31.", "m2.", "fleeting reply"]) {
    await copyOf(page).toContain(text);
  }
  expect(await storedText(page)).not.toContain("m30.");
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === "activated");

  await page.context().setOffline(true);
  await page.clock.setSystemTime(Date.now() + 2 * HOUR_MS);
  await page.goto(`/r/${long}/31`);
  await message(page, "m31.").getByText("Ken").waitFor();
  await page.getByTestId("connection").waitFor(); // The banner moves the links when it appears.
  await roomLink(page, "Unopened").click();
  await page.getByText(NOT_STORED).waitFor();
  const main = page.getByRole("main");
  await roomLink(page, "Later").click();
  await main.getByText("m2.").waitFor();
  await roomLink(page, "Inbox").click();
  await main.getByRole("radio", { name: "Mentions" }).click();
  await main.getByText("fleeting question").waitFor();
  expect(await countNow(main.getByRole("alert"))).toBe(0);
  await main.getByRole("radio", { name: "Threads" }).click();
  await openRow(page, "fleeting note");
  await page.getByRole("complementary").getByText("fleeting reply").waitFor();

  await page.clock.setSystemTime(Date.now() + 25 * HOUR_MS);
  await page.goto(`/r/${brief}`);
  await roomLink(page, "Brief").waitFor();
  await page.getByText(NOT_STORED).waitFor();
  expect(await storedText(page)).not.toContain("fleeting");
  expect(await storedText(page)).toContain("m31.");
});

test("applies deletions, edits and removals to unopened rooms, live and after an absence", async () => {
  const { ann, ken, visitor, page, createRoom } = await team();
  const plans = await createRoom("Plans", [
    "kept",
    "typo",
    `@${ann.username} live`,
    `@${ann.username} away`,
  ]);
  const left = await createRoom("Left", ["confidential", "last"]);
  await ann.api.saveMessage((await ann.api.changes.message(plans, 4)).messageId);
  await visitor.openSignedIn(ann, `/r/${plans}`);
  await message(page, "kept").waitFor();
  await roomLink(page, "Left").click();
  await copyOf(page).toContain("confidential");

  await page.goto(BLANK_PATH);
  await ken.api.changes.delete(plans, 4);
  await ken.api.removeMember(left, ann.userId);
  await page.goto("/");
  await copyOf(page).not.toMatch(/ away|confidential|Left/);

  await ken.api.changes.delete(plans, 3);
  await ken.api.changes.edit(plans, 2, "corrected");
  await copyOf(page).not.toMatch(/ live|typo/);
  expect(await storedText(page)).toMatch(/kept.*corrected/);
  await ken.api.removeMember(plans, ann.userId);
  await copyOf(page).not.toMatch(/kept|Plans/);
  expect(visitor.consoleErrors).toEqual([]);
});

test("purges the copy on sign-out with a second tab open", async () => {
  const { visitor, page, roomId } = await withSecret();
  const second = await visitor.tab(`/r/${roomId}`);
  await message(second, "secret").waitFor();
  await signOut(page);
  await second.locator("input[name=username]").waitFor();
  await second.close();
  expect(await storedText(page)).toBe("");
  expect(await page.evaluate(() => JSON.stringify({ ...localStorage }))).not.toContain(roomId);
});

test("purges the copy when the session is revoked", async () => {
  const { ann, page } = await withSecret();
  await (await registeredInBrowser(url, ann.username)).api.endOtherSignIns();
  await page.locator("input[name=username]").waitFor();
  expect(await storedText(page)).toBe("");
});

test("purges the copy and the snapshot of 0.3.0 when another user signs in", async () => {
  const { visitor, page } = await withSecret();
  await page.evaluate(() => localStorage.setItem("kodama.lastVisit", "secret"));
  await visitor.openSignedIn(await account(url, "Mei"));
  expect(await storedText(page)).not.toContain("secret");
  expect(await page.evaluate(() => localStorage.getItem("kodama.lastVisit"))).toBeNull();
});

test("purges the copy when the team turns storage off", async () => {
  const { page } = await withSecret();
  // Other tests share the server, so only this page gets the setting.
  await page.route(/\/users\/me(\/state|$)/, async (route) => {
    const response = await route.fetch();
    const body = (await response.text()).replace(
      '"offline_storage":true',
      '"offline_storage":false',
    );
    await route.fulfill({ json: JSON.parse(body) });
  });
  await page.reload();
  await copyOf(page).toBe("");
  await message(page, "secret").waitFor();
  await page.unrouteAll({ behavior: "ignoreErrors" });
});

test("prefetches the next unread room", async () => {
  const { ann, visitor, page, createRoom } = await team();
  const roomId = await createRoom("News", ["prefetched", "last"]);
  await ann.api.markUnread(roomId, 1);
  await visitor.openSignedIn(ann);
  await copyOf(page).toContain("prefetched");
  expect((await ann.api.room(roomId)).unread).toBe(2);
});

test("shows unopened direct messages and mentions offline, and leaves them unread", async () => {
  const { ann, ken, visitor, page, createRoom } = await team(WITH_SERVICE_WORKER);
  const plans = await createRoom("Plans", ["the background", `@${ann.username} please`, "last"]);
  const { roomId } = await direct(ken, ann);
  await sendMany(url, ken, roomId, ["the first half", "the second half"]);
  await expect.poll(async () => (await ann.api.room(roomId)).unread).toBe(2);
  await visitor.openSignedIn(ann);
  await copyOf(page).toContain("the first half");
  await copyOf(page).toContain("the background");
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === "activated");
  expect((await ann.api.room(roomId)).unread).toBe(2);
  expect((await ann.api.room(plans)).unreadMentions).toBe(1);

  await page.context().setOffline(true);
  await page.reload();
  await openRow(page, "the second half");
  await message(page, "the first half").getByText("the first half").waitFor();
  await openRow(page, "please");
  await message(page, "the background").waitFor();
});

test("Back and closing the search restore the position in a room and in a list", async () => {
  const { ann, visitor, page, createRoom } = await team();
  const roomId = await createRoom("Long", numbered(130));
  await createRoom("Other", numbered(40, `@${ann.username} `));
  const topOf = async (item: Locator) => (await item.boundingBox())?.y ?? Number.NaN;
  const returnsTo = async (item: Locator, leaveAndReturn: () => Promise<unknown>) => {
    const top = await topOf(item);
    await leaveAndReturn();
    await expect.poll(async () => Math.abs((await topOf(item)) - top)).toBeLessThan(2);
  };
  await visitor.openSignedIn(ann, `/r/${roomId}`);
  await page.locator("[role=log][aria-busy=false]").evaluate((log) => log.scrollBy(0, -700));
  const reading = message(page, "m95.");
  await reading.waitFor();
  await page.getByRole("button", { name: "Jump to the latest" }).waitFor();

  await returnsTo(reading, async () => {
    await openSearch(page);
    await searchField(page).press("Escape");
  });
  await returnsTo(reading, async () => {
    await roomLink(page, "Other").click();
    await message(page, "@").first().waitFor();
    await page.goBack();
  });

  await roomLink(page, "Inbox").click();
  await page.getByRole("radio", { name: "Mentions" }).click();
  await rows(page).first().waitFor();
  const mention = rows(page).filter({ hasText: "m10." });
  while ((await mention.count()) === 0) {
    await page.keyboard.press("j");
  }
  await mention.click({ position: { x: 20, y: 20 } });
  await returnsTo(mention, async () => {
    await roomLink(page, "Long").click();
    await rows(page).first().waitFor({ state: "detached" });
    await page.goBack();
  });
});
