import { randomUUID } from "node:crypto";
import type { Page } from "playwright-core";
import { expect, inject, onTestFinished, test } from "vitest";
import { type Account, account, direct, sendMany } from "../src/accounts.js";
import { button, message, Visitor } from "../src/browser.js";
import { createHolidayData, HOLIDAY } from "../src/holiday.js";
import { cards } from "../src/inbox.js";
import { checkScreen } from "../src/screens.js";
import { KodamaServer } from "../src/server.js";

const MAX_ELEMENTS = 3_000;
const FIRST_SCREEN = ["/inbox/messages", "/rooms", "/users/me/state"];

const elements = (page: Page) => page.evaluate(() => document.querySelectorAll("*").length);

/** Returns the numbers of unread messages, mentions and threads on the server. */
async function unreadOf({ api }: Account): Promise<number[]> {
  const { rooms } = await api.rooms({ limit: 500 });
  return (["unread", "unreadMentions", "unreadThreads"] as const).map((field) =>
    rooms.reduce((sum, room) => sum + (room[field] ?? 0), 0),
  );
}

test("the holiday data opens with three requests, stays small, and is cleared with one", async () => {
  const server = await KodamaServer.start();
  onTestFinished(() => server.close());
  const ann = await account(server.url, "Ann");
  await createHolidayData(server.url, ann);
  const everything = [HOLIDAY.unreadMessages, HOLIDAY.mentions, HOLIDAY.threads];
  const visitor = await Visitor.open(server.url);
  const { page } = visitor;
  await visitor.storeSession(ann);

  // The connection and all other requests wait until the first screen is complete.
  let connect: () => void = () => undefined;
  const mayConnect = new Promise<void>((resolve) => {
    connect = resolve;
  });
  await page.routeWebSocket(/\/ws$/, (socket) => {
    const upstream = socket.connectToServer();
    socket.onMessage((frame) => mayConnect.then(() => upstream.send(frame)));
  });
  // Long polling would connect earlier.
  await page.route(/\/ws\?polling=/, (route) => route.fulfill({ body: "" }));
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
  await expect.poll(() => cards(page).nth(1).getByRole("article").count()).toBe(5);
  expect(requests.toSorted()).toEqual(FIRST_SCREEN.map((path) => `GET ${path}`));
  expect(await page.getByRole("main").textContent()).not.toContain("…");
  expect(await elements(page)).toBeLessThan(MAX_ELEMENTS);
  connect();

  const last = page.locator(
    `#main [aria-posinset="${HOLIDAY.unreadRooms + HOLIDAY.threads}"] article`,
  );
  await expect
    .poll(async () => {
      await page.locator("#main [data-scroller]").evaluate((list) => list.scrollBy(0, 6_000));
      return last.count();
    })
    .toBe(5);
  expect(await elements(page)).toBeLessThan(MAX_ELEMENTS);
  expect(await unreadOf(ann)).toEqual(everything);

  requests.length = 0;
  await page.keyboard.press("Shift+Escape");
  await page.getByText("Nothing unread").waitFor();
  await expect.poll(() => unreadOf(ann)).toEqual([0, 0, 0]);
  await button(page, "Undo").click();
  await expect.poll(() => unreadOf(ann)).toEqual(everything);
  await page.getByRole("radio", { name: `Threads ${HOLIDAY.threads}` }).waitFor();
  expect(requests.filter((request) => !request.startsWith("GET"))).toEqual([
    "POST /inbox/read",
    "POST /inbox/unread",
  ]);
  expect(visitor.consoleErrors).toEqual([]);
});

test("reacts, replies, shows the context and marks cards as read by key and by swipe", async () => {
  const url = inject("url");
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const { roomId } = await ken.api.createRoom({
    roomType: "group",
    name: "Garden",
    memberIds: [ann.userId],
  });
  await sendMany(url, ken, roomId, [..."123456", `@${ann.username} the gate`]);
  const talk = await direct(ken, ann);
  await ken.api.sendMessage(talk.roomId, { clientId: randomUUID(), content: "Lunch at noon" });
  await expect.poll(() => unreadOf(ann)).toEqual([8, 1, 0]);
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  await visitor.openSignedIn(ann, "/inbox");
  const focused = cards(page).and(page.locator(":focus"));
  await message(page, "the gate").waitFor();
  await cards(page).and(page.locator("[data-message-tools]")).first().waitFor();

  for (const key of ["j", "ArrowDown", "1", "Escape", "r"]) {
    await page.keyboard.press(key);
  }
  await message(page, "Lunch").getByRole("button", { pressed: true }).waitFor();
  await cards(page).getByRole("textbox").pressSequentially("See you\n");
  await message(page, "See you").and(page.locator("[data-seq]")).waitFor();
  await checkScreen(page, "inbox");
  await page.keyboard.press("Escape");
  await page.keyboard.press("e");
  await focused.getByText("Garden").waitFor();
  await expect.poll(() => unreadOf(ann)).toEqual([7, 1, 0]);

  const devtools = await page.context().newCDPSession(page);
  const { x = 0, y = 0 } = (await message(page, "the gate").boundingBox()) ?? {};
  await Promise.all([
    devtools.send("Input.dispatchTouchEvent", {
      type: "touchStart",
      touchPoints: [{ x: x + 20, y }],
    }),
    devtools.send("Input.dispatchTouchEvent", {
      type: "touchMove",
      touchPoints: [{ x: x + 220, y }],
    }),
    devtools.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] }),
  ]);
  await expect.poll(() => unreadOf(ann)).toEqual([0, 0, 0]);
  await page.keyboard.press("z");
  await expect.poll(() => unreadOf(ann)).toEqual([7, 1, 0]);

  await button(page, "Show 2 more").click();
  await page.getByRole("complementary", { name: "Context" }).getByText("the gate").waitFor();
  await expect.poll(() => unreadOf(ann)).toEqual([0, 0, 0]);
  await page.keyboard.press("Escape");
  await button(focused, "Done").click();
  await page.getByText("Nothing unread").waitFor();
  expect(visitor.consoleErrors).toEqual([]);
});
