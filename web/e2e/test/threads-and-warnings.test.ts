import { randomUUID } from "node:crypto";
import type { Locator, Page } from "@playwright/test";
import { type Account, account, direct, registeredInBrowser } from "../src/accounts.js";
import { message, sendMessage, sidebar, Visitor } from "../src/browser.js";
import type { ContextOptions } from "../src/contexts.js";
import { holdConnection } from "../src/held-connection.js";
import { navigateTo } from "../src/keyboard.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
const PHONE = { viewport: { width: 390, height: 780 }, hasTouch: true, isMobile: true };
const REPLIES = 131;
let ann: Account;
let ken: Account;

test.beforeAll(async () => {
  [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
});

async function group(...others: readonly Account[]): Promise<string> {
  const memberIds = others.map(({ userId }) => userId);
  return (await ann.api.createRoom({ roomType: "group", name: "Talk", memberIds })).roomId;
}

async function post(from: Account, roomId: string, content: string, threadSeq?: number) {
  await from.api.sendMessage(roomId, { clientId: randomUUID(), content, threadSeq });
}

function stored(roomId: string, lastSeq: number): Promise<void> {
  return expect.poll(async () => (await ann.api.room(roomId)).lastSeq).toBe(lastSeq);
}

/** Ann's message 1 and Ken's replies to it. "Reply n." has the `seq` n + 1. */
async function longThread(): Promise<string> {
  const roomId = await group(ken);
  await post(ann, roomId, "The plan");
  await stored(roomId, 1);
  for (let n = 1; n <= REPLIES; n++) {
    await post(ken, roomId, `Reply ${n}.`, 1);
  }
  await stored(roomId, REPLIES + 1);
  return roomId;
}

async function open(path: string, options: ContextOptions = {}): Promise<Page> {
  const visitor = await Visitor.open(url, options);
  await visitor.openSignedIn(ann, path);
  return visitor.page;
}

const thread = (page: Page) => page.getByRole("complementary", { name: "Thread" });
const reply = (page: Page, text: string) =>
  thread(page).getByRole("article").filter({ hasText: text });

/** Waits until a message is wholly inside its list's viewport. */
function onScreen(article: Locator): Promise<void> {
  const isInside = (element: Element) => {
    const list = element.closest("[role=log]")?.getBoundingClientRect();
    const { top, bottom } = element.getBoundingClientRect();
    return list !== undefined && top >= list.top - 1 && bottom <= list.bottom + 1;
  };
  return expect.poll(() => article.evaluate(isInside)).toBe(true);
}

test("reaches any reply of a long thread from a pin, also while it is open", async () => {
  const roomId = await longThread();
  await ann.api.changes.pin(roomId, 2);
  await ann.api.changes.delete(roomId, 1);
  const page = await open(`/r/${roomId}`);
  // The room's newest page has only replies, and the first message is deleted.
  await page.getByRole("link", { name: `${REPLIES} replies` }).waitFor();
  const pin = page.getByRole("button", { name: "Reply 1." });
  const latest = page.getByRole("button", { name: "Jump to the latest reply" });

  await pin.click();
  await onScreen(reply(page, "Reply 1."));
  await latest.click();
  await onScreen(reply(page, "Reply 131."));
  await pin.click();
  await onScreen(reply(page, "Reply 1."));

  // Scrolling loads the next page, and sending a reply scrolls to the end.
  await reply(page, "Reply 50.").scrollIntoViewIfNeeded();
  await reply(page, "Reply 51.").waitFor();
  await onScreen(reply(page, "Reply 50."));
  await thread(page).getByRole("textbox", { name: "Reply" }).fill("Agreed");
  await page.keyboard.press("Enter");
  await onScreen(reply(page, "Agreed"));

  await page.goto(`/r/${roomId}/2`);
  await onScreen(reply(page, "Reply 1."));
});

test("an expanded thread fills the main area, and the room behind it stays unread", async () => {
  const roomId = await group(ken);
  await post(ann, roomId, "The plan");
  await stored(roomId, 1);
  await post(ken, roomId, "First reply", 1);
  await stored(roomId, 2);
  const page = await open(`/r/${roomId}/thread/1`);
  const expanded = page.getByRole("main", { name: "Thread" });
  const input = expanded.getByRole("textbox", { name: "Reply" });
  const restore = page.getByRole("button", { name: "Show beside the conversation" });
  const unread = async () => (await ann.api.room(roomId)).unread;
  await reply(page, "First reply").waitFor();

  await page.getByRole("button", { name: "Expand the panel" }).press("Enter");
  await expect(restore).toBeFocused();
  expect(await expanded.boundingBox()).toEqual(await page.locator("#main").boundingBox());
  await page.keyboard.press("F6");
  await expect(sidebar(page).locator(":focus")).toHaveCount(1);
  await page.keyboard.press("F6");
  await expect(input).toBeFocused();

  await post(ken, roomId, "Behind the thread");
  await page.locator("#main").getByText("Behind the thread").first().waitFor({ state: "attached" });
  await post(ken, roomId, "Second reply", 1);
  await expect
    .poll(async () => (await ann.api.threads.list()).threads)
    .toContainEqual(
      expect.objectContaining({ message: expect.objectContaining({ roomId }), readSeq: 4 }),
    );
  expect(await unread()).toBe(1);

  await page.reload();
  await restore.click();
  await thread(page).waitFor();
  await expect.poll(unread).toBe(0);

  await page.getByRole("button", { name: "Expand the panel" }).click();
  await page.keyboard.press("Escape");
  await expect(page.locator("#main :focus, #main:focus")).toHaveCount(1);
});

test("opens a thread on a phone at the first unread reply, or at a linked one", async () => {
  const roomId = await longThread();
  const readSeq = async () =>
    (await ann.api.threads.list()).threads.find((thread) => thread.message.roomId === roomId)
      ?.readSeq;
  await expect.poll(readSeq).toBeDefined();
  await ann.api.threads.markRead(roomId, 1, 11);
  const page = await open(`/r/${roomId}/thread/1`, PHONE);
  await onScreen(reply(page, "Reply 11."));
  await thread(page).getByRole("heading", { name: "121 new" }).waitFor();
  await expect.poll(readSeq).toBeGreaterThan(11);
  expect(await readSeq()).toBeLessThan(40);

  await page.goto(`/r/${roomId}/71`);
  await onScreen(reply(page, "Reply 70."));
  await thread(page).getByRole("button", { name: "unread messages" }).waitFor();
  expect(await readSeq()).toBeLessThan(40);
  await reply(page, "Reply 20.").evaluate((first) => first.scrollIntoView({ block: "center" }));
  await page.getByRole("button", { name: "Earlier replies" }).tap();
  await reply(page, "Reply 1.").waitFor();
  await onScreen(reply(page, "Reply 20."));

  await navigateTo(thread(page).locator("[data-seq='5']"));
  await page.keyboard.press("u");
  await expect.poll(readSeq).toBe(4);
});

test("warns the sender about users that a message does not reach", async () => {
  const [admin, mei, namesake] = await Promise.all([
    registeredInBrowser(url, sharedServer.admin),
    account(url, "Mei"),
    account(url, "Ken"),
  ]);
  const roomId = await group(ken, namesake);
  await direct(ann, namesake);
  await post(ken, roomId, "Who else?");
  const page = await open(`/r/${roomId}`);
  await message(page, "Who else?").getByText(`Ken (@${ken.username})`).waitFor();
  const warning = page.getByRole("note");

  await sendMessage(page, `@${mei.username} can you look?`);
  await warning.filter({ hasText: "Mei is not in this conversation" }).waitFor();
  await warning.getByRole("button", { name: "Add to conversation" }).click();
  await warning.filter({ hasText: "Your earlier message did not notify them" }).waitFor();
  expect((await mei.api.room(roomId)).role).toBe("member");
  await sendMessage(page, `@${mei.username} now you are here`);
  await warning.waitFor({ state: "detached" });

  await admin.api.admin.changePerson(namesake.userId, { deactivated: true });
  await page.goto(`/r/${roomId}/thread/1`);
  await thread(page).getByRole("textbox", { name: "Reply" }).fill(`@${namesake.username} hello`);
  await reply(page, "Who else?").waitFor();
  await page.keyboard.press("Enter");
  await thread(page).getByRole("note").filter({ hasText: "is deactivated" }).waitFor();
  await expect(warning).toHaveCount(1);

  await sidebar(page)
    .getByRole("link", { name: `Ken (@${namesake.username})` })
    .click();
  await warning.filter({ hasText: "will not see your messages" }).waitFor();
  await page.getByRole("main").locator("header").getByText("Deactivated").waitFor();
  await admin.api.admin.changePerson(namesake.userId, { deactivated: false });
  await warning.waitFor({ state: "detached" });
});

test("a room opens behind a long run of replies with at most three history requests", async () => {
  const mia = await account(url, "Mia");
  const roomId = await group(ken, mia);
  await post(ken, roomId, "The plan");
  await stored(roomId, 1);
  for (let batch = 0; batch < 9; batch++) {
    await Promise.all(Array.from({ length: 50 }, () => post(ken, roomId, "Reply", 1)));
  }
  await stored(roomId, 451);
  await mia.api.markRead(roomId, 150);

  // Ken has nothing unread. Ann's first unread message is before the run, and Mia has read a part of it.
  for (const [index, reader] of [ken, ann, mia].entries()) {
    const visitor = await Visitor.open(url);
    const { page } = visitor;
    const requests: string[] = [];
    page.on("request", (request) => requests.push(request.url()));
    // The worst order: the app has the newest page before it learns that the room is unread.
    const newest = page.waitForEvent("requestfinished", (request) =>
      request.url().includes("/messages?limit="),
    );
    await page.route("**/api/v1/rooms", (route) => newest.then(() => route.continue()));
    const { connect } = await holdConnection(page); // A connection discards prefetched responses.
    await visitor.openSignedIn(reader, `/r/${roomId}`);
    await message(page, "The plan").waitFor();
    connect();
    if (reader !== ken) {
      await post(ken, roomId, `Live ${index}`);
      await message(page, `Live ${index}`).waitFor();
    }
    // The live message is fetched if it precedes the connection.
    const history = requests.filter((request) => /\/messages\?(?!after_seq=45\d)/.test(request));
    expect(history.length, history.join("\n")).toBeLessThanOrEqual(3);
    await page.close();
  }
});
