import { randomUUID } from "node:crypto";
import type { Locator, Page } from "@playwright/test";
import { type Account, account, direct, sendMany } from "../src/accounts.js";
import {
  button,
  composer,
  message,
  sidebar,
  storedMessage,
  textIn,
  Visitor,
} from "../src/browser.js";
import { holdConnection } from "../src/held-connection.js";
import { createHolidayData, HOLIDAY } from "../src/holiday.js";
import { openRow, rows } from "../src/inbox.js";
import { checkScreen } from "../src/screens.js";
import { KodamaServer } from "../src/server.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, onTestFinished, test } from "../src/test.js";

const PHONE = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true };
const MAX_ELEMENTS = 3_000;
const FIRST_SCREEN = ["/rooms", "/users/me/state"];

const elements = (page: Page) => page.evaluate(() => document.querySelectorAll("*").length);

/** Returns the numbers of unread messages, mentions and threads on the server. */
async function unreadOf({ api }: Account): Promise<number[]> {
  const { rooms } = await api.rooms({ limit: 500 });
  return (["unread", "unreadMentions", "unreadThreads"] as const).map((field) =>
    rooms.reduce((sum, room) => sum + (room[field] ?? 0), 0),
  );
}

test("the holiday data opens with two requests, stays small, and each group is cleared with one", async () => {
  const server = await KodamaServer.start();
  onTestFinished(() => server.close());
  await account(server.url, "Administrator");
  const ann = await account(server.url, "Ann");
  await createHolidayData(server.url, ann);
  const everything = [HOLIDAY.unreadMessages, HOLIDAY.mentions, HOLIDAY.threads];
  const visitor = await Visitor.open(server.url, { viewport: { width: 1360, height: 820 } });
  const { page } = visitor;
  await visitor.storeSession(ann);

  // The connection and all other requests wait until the first screen is complete.
  const { mayConnect, connect } = await holdConnection(page);
  const requests: string[] = [];
  await page.route("**/api/v1/**", async (route) => {
    const path = new URL(route.request().url()).pathname.replace("/api/v1", "");
    if (!FIRST_SCREEN.includes(path)) {
      await mayConnect;
    }
    requests.push(`${route.request().method()} ${path}`);
    await route.continue();
  });
  await page.goto("/");
  await rows(page).nth(10).waitFor();
  expect(requests.toSorted()).toEqual(FIRST_SCREEN.map((path) => `GET ${path}`));
  const bottomOf = async (item: Locator) =>
    item.evaluate((box) => box.getBoundingClientRect().bottom);
  const list = page.locator("[data-part=rows] [data-scroller]");
  expect(await bottomOf(rows(page).nth(10))).toBeLessThanOrEqual(await bottomOf(list));
  expect(await elements(page)).toBeLessThan(MAX_ELEMENTS);
  connect();

  const forUser = HOLIDAY.unreadRooms / 5 + HOLIDAY.mentions + HOLIDAY.threads;
  await sidebar(page)
    .getByRole("link", { name: `Inbox ${forUser} new` })
    .waitFor();
  await expect.poll(() => page.title()).toContain(`(${forUser})`);
  const channels = page.getByRole("group", { name: "Channels" });
  const marked = page.waitForResponse(/inbox\/read$/);
  await button(channels, "Mark as read").click();
  await channels.waitFor({ state: "detached" });
  await marked;
  expect((await unreadOf(ann))[0]).toBeLessThan(HOLIDAY.unreadMessages);
  // The new name follows the `read` frames, which would hide the rooms again after the undo.
  await ann.api.updateMe({ displayName: "Ann Lee" });
  await sidebar(page).getByText("Ann Lee").waitFor();
  await expect.poll(() => page.title()).toContain(`(${forUser})`);
  await page.keyboard.press("z");
  await expect.poll(() => unreadOf(ann)).toEqual(everything);
  expect(await elements(page)).toBeLessThan(MAX_ELEMENTS);

  await page.keyboard.press("Shift+Escape");
  await page.getByText("Nothing unread").waitFor();
  await expect.poll(() => unreadOf(ann)).toEqual([0, 0, 0]);
  await button(page, "Undo").click();
  await expect.poll(() => unreadOf(ann)).toEqual(everything);
  await page.getByRole("heading", { name: `Threads ${HOLIDAY.threads}` }).waitFor();
  const writes = ["POST /inbox/read", "POST /inbox/unread"];
  // The first visit also stores the user's language and notification default.
  const isWrite = (request: string) =>
    !/^GET |^PUT \/users\/me\/(locale|notifications)/.test(request);
  expect(requests.filter(isWrite)).toEqual([...writes, ...writes]);
  expect(visitor.consoleErrors).toEqual([]);
});

/** Ann has a direct message, a mention in Garden, and 60 messages in Shed. */
async function backlog() {
  const url = sharedServer.url;
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const createRoom = async (name: string, contents: readonly string[]) => {
    const { roomId } = await ken.api.createRoom({
      roomType: "group",
      name,
      memberIds: [ann.userId],
    });
    await sendMany(url, ken, roomId, contents);
    return roomId;
  };
  await createRoom("Garden", [`@${ann.username} the gate`, "It squeaks"]);
  const shed = await createRoom(
    "Shed",
    Array.from({ length: 60 }, (_, index) => `tool ${index}.`),
  );
  const talk = await direct(ken, ann);
  await ken.api.sendMessage(talk.roomId, { clientId: randomUUID(), content: "Lunch at noon" });
  await expect.poll(() => unreadOf(ann)).toEqual([63, 1, 0]);
  return { url, ann, shed };
}

test("moves, replies, clears, snoozes, mutes and undoes by key", async () => {
  const { url, ann, shed } = await backlog();
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  await visitor.openSignedIn(ann, "/inbox");
  const selected = (name: string) =>
    rows(page).and(page.locator("[aria-current]:focus")).getByText(name, { exact: true }).waitFor();
  await rows(page).nth(2).waitFor();

  await page.keyboard.press("j");
  await message(page, "Lunch").waitFor();
  await expect.poll(() => unreadOf(ann)).toEqual([62, 1, 0]);
  await composer(page).waitFor();
  await selected("Ken");
  await page.keyboard.press("Enter");
  await page.keyboard.type("jem hz\n");
  await storedMessage(page, "jem hz").waitFor();
  await page.keyboard.press("Escape");
  await selected("Ken");
  await checkScreen(page, "inbox");

  // The row has been read, and stays selected.
  await page.reload();
  await selected("Ken");
  await page
    .locator("[data-hidden-pane] article", { hasText: "squeaks" })
    .waitFor({ state: "attached" });
  expect(await unreadOf(ann)).toEqual([62, 1, 0]);
  await page.route(/\/messages\?/, () => undefined);
  await page.keyboard.press("e");
  await selected("Garden");
  await message(page, "squeaks").waitFor();
  await page.unrouteAll({ behavior: "ignoreErrors" });
  await expect(rows(page)).toHaveCount(2);

  await page.keyboard.press("h");
  await button(page.getByRole("dialog"), "Snooze").press("Enter");
  await selected("Shed");
  const saved = async () => (await ann.api.savedMessages()).messages;
  expect(await saved()).toMatchObject([{ seq: 1, remindAt: expect.any(String) }]);
  await page.keyboard.press("m");
  await page.getByText("Nothing unread").waitFor();
  const level = async () => (await ann.api.room(shed)).notificationSettings?.level ?? null;
  await expect.poll(level).toBe("none");

  await page.keyboard.press("z");
  await selected("Shed");
  await expect.poll(level).toBe(null);
  await expect.poll(async () => (await ann.api.room(shed)).unread).toBeGreaterThan(0);
  await page.keyboard.press("z");
  await selected("Garden");
  await expect.poll(saved).toEqual([]);

  await sidebar(page).getByRole("link", { name: "Later" }).click();
  await page.getByRole("heading", { name: "Later" }).waitFor();
  await page.goBack();
  await selected("Garden");
  await openRow(page, "Shed");
  await message(page, "tool").first().waitFor();
  await page.keyboard.type("jem hz");
  await expect.poll(() => textIn(composer(page))).toBe("jem hz");
  expect(visitor.consoleErrors).toEqual([]);
});

test("shows the list alone on a phone, and clears and snoozes by swipe", async () => {
  const { url, ann } = await backlog();
  const visitor = await Visitor.open(url, PHONE);
  const { page } = visitor;
  await visitor.openSignedIn(ann, "/inbox");
  const devtools = await page.context().newCDPSession(page);
  const swipe = async (text: string, from: number, to: number) => {
    const y = ((await rows(page).filter({ hasText: text }).boundingBox())?.y ?? 0) + 20;
    await Promise.all([
      devtools.send("Input.dispatchTouchEvent", {
        type: "touchStart",
        touchPoints: [{ x: from, y }],
      }),
      devtools.send("Input.dispatchTouchEvent", { type: "touchMove", touchPoints: [{ x: to, y }] }),
      devtools.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] }),
    ]);
  };

  await rows(page).filter({ hasText: "Lunch" }).tap();
  await message(page, "Lunch").waitFor();
  await expect.poll(() => unreadOf(ann)).toEqual([62, 1, 0]);
  await page.getByRole("link", { name: "Back" }).tap();
  await rows(page).filter({ hasText: "Lunch" }).waitFor();
  await checkScreen(page, "phone-inbox");
  await page.setViewportSize(PHONE.viewport);
  await page.getByRole("link", { name: "Chats" }).waitFor();
  await swipe("Shed", 60, 260);
  await expect.poll(() => unreadOf(ann)).toEqual([2, 1, 0]);
  await swipe("Garden", 260, 60);
  await button(page.getByRole("dialog"), "Snooze").click();
  await expect.poll(() => unreadOf(ann)).toEqual([0, 0, 0]);

  await page.getByRole("link", { name: "Later" }).click();
  await openRow(page, "the gate");
  await message(page, "squeaks").waitFor();
  expect(visitor.consoleErrors).toEqual([]);
});
