import { randomUUID } from "node:crypto";
import type { Page } from "@playwright/test";
import { type Account, account, direct } from "../src/accounts.js";
import {
  composer,
  countNow,
  delivery,
  jump,
  message,
  messages,
  messageToolsReady,
  sendMessage,
  Visitor,
  WITH_SERVICE_WORKER,
} from "../src/browser.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
let ann: Account;
let ken: Account;
let mei: Account;

test.beforeAll(async () => {
  [ann, ken, mei] = await Promise.all([
    account(url, "Ann"),
    account(url, "Ken"),
    account(url, "Mei"),
  ]);
});

async function groupOf(...users: readonly Account[]): Promise<string> {
  const memberIds = users.map((user) => user.userId);
  const { roomId } = await ann.api.createRoom({ roomType: "group", name: "Talk", memberIds });
  return roomId;
}

const send = (from: Account, roomId: string, content: string) =>
  from.api.sendMessage(roomId, { clientId: randomUUID(), content });

const box = (page: Page, text: string) =>
  message(page, text)
    .locator("[data-prose] [dir=auto]")
    .evaluate((body) => {
      const { left, right, width } = body.getBoundingClientRect();
      return {
        left,
        right,
        width,
        dir: getComputedStyle(body).direction,
        lang: body.getAttribute("lang"),
      };
    });

test("uses a column layout in groups and bubbles in direct rooms", async () => {
  const long = "and this one goes on and on ".repeat(9);
  const group = await groupOf(ken);
  const { roomId } = await direct(ann, ken);
  for (const room of [group, roomId]) {
    await send(ken, room, "شكرا جزيلا");
    await send(ken, room, "ありがとう");
    await send(ken, room, `hello ${long}`);
    await send(ann, room, "so be it");
  }
  const { page } = await signedIn(ann, `/r/${group}`);
  const column = await box(page, "hello");
  const mine = await box(page, "so be it");
  expect(mine.left).toBe(column.left);
  await expect.poll(() => box(page, "شكرا")).toMatchObject({ dir: "rtl", left: column.left });
  expect((await box(page, "ありがとう")).lang).toBe("ja");

  await page.goto(`/r/${roomId}`);
  await message(page, "so be it").waitFor();
  const theirs = await box(page, "hello");
  expect((await box(page, "so be it")).right).toBeGreaterThan(theirs.right);
  // The bubble is as wide as its longest line and still wraps.
  const lines = await message(page, "hello")
    .locator("[data-prose] p")
    .evaluate((text) => {
      const range = document.createRange();
      range.selectNodeContents(text.firstChild as Node);
      return [...range.getClientRects()].map((line) => line.width);
    });
  expect(lines.length).toBeGreaterThan(1);
  expect(theirs.width - Math.max(...lines)).toBeLessThan(30);
});

test("shows each reader once, at the last message they read", async () => {
  const room = await groupOf(ken, mei);
  await send(ann, room, "one");
  await send(ann, room, "two");
  await Promise.all([ken.api.markRead(room, 2), mei.api.markRead(room, 1)]);
  const { page } = await signedIn(ann, `/r/${room}`);
  const seen = (text: string, who: string) =>
    message(page, text).getByRole("button", { name: `${who} read up to here` });
  await seen("one", "Mei has").waitFor();
  await seen("two", "Ken has").waitFor();

  await mei.api.markRead(room, 2);
  await message(page, "two")
    .getByRole("button", { name: /^(Ken and Mei|Mei and Ken) have/ })
    .click();
  await expect(page.getByRole("dialog").getByRole("listitem")).toHaveCount(2);
  await expect(message(page, "one").getByRole("button", { name: "read up to here" })).toHaveCount(
    0,
  );
});

test("shows membership events between messages, without a request of their own", async () => {
  const room = await groupOf(ken);
  await send(ann, room, "before");
  await ann.api.putMember(room, mei.userId, "member");
  await send(ann, room, "after");
  const visitor = await signedIn(ann, `/r/${room}`);
  const { page } = visitor;
  const log = page.getByRole("log");
  await log.getByText("Mei joined, invited by Ann").waitFor();
  await expect.poll(() => log.textContent()).toMatch(/before.*Mei joined.*after/);
  const requested = (path: string) =>
    visitor.requested.filter((address) => new URL(address).pathname.endsWith(path)).length;
  expect(requested("/events")).toBe(0);

  await ken.api.leave(room);
  await log.getByText("Ken left").waitFor();
  await ann.api.updateRoom(room, { name: "Better" });
  await log.getByText("Ann renamed the conversation to “Better”").waitFor();
});

test("shows a waiting label while there is no ack, and recovers silently", {
  tag: "@journey",
}, async () => {
  const { roomId } = await direct(ann, ken);
  await send(ken, roomId, "Are you there?");
  const { page } = await signedIn(ann, `/r/${roomId}`, WITH_SERVICE_WORKER);
  await sendMessage(page, "with an answer");
  await delivery(page, "with an answer", "acked").waitFor();
  const waiting = messages(page).getByText("Waiting", { exact: true });
  expect(await countNow(waiting.filter({ visible: true }))).toBe(0);

  await page.context().setOffline(true);
  await sendMessage(page, "into the void");
  await message(page, "into the void").getByText("Waiting", { exact: true }).waitFor();
  await page.context().setOffline(false);
  await delivery(page, "into the void", "acked").waitFor();
  expect(await countNow(message(page, "into the void").getByText("Waiting", { exact: true }))).toBe(
    0,
  );
});

test("moves between messages with the arrow keys", async () => {
  const room = await groupOf(ken);
  for (let i = 1; i <= 40; i++) {
    await send(ken, room, `line ${i}.`);
  }
  await ann.api.markRead(room, 40);
  const { page } = await signedIn(ann, `/r/${room}`);
  await message(page, "line 40.").waitFor();
  await page.getByRole("log").focus();
  const focused = () => page.locator("article:focus").textContent();
  await page.keyboard.press("ArrowUp");
  await expect.poll(() => focused()).toContain("line 40.");
  for (let i = 39; i > 5; i--) {
    await page.keyboard.press("ArrowUp");
    await expect.poll(focused).toContain(`line ${i}.`);
  }
  await expect(message(page, "line 6.")).toBeVisible();
  await page.keyboard.press("ArrowDown");
  await expect.poll(() => focused()).toContain("line 7.");

  // This also works from the composer and back.
  await jump(page).click();
  await expect(message(page, "line 40.")).toBeVisible();
  await composer(page).focus();
  await page.keyboard.press("Shift+Tab");
  await expect.poll(() => focused()).toContain("line 40.");
  await messageToolsReady(page);
  await page.keyboard.press("q");
  await expect.poll(() => composer(page).evaluate((field) => field.matches(":focus"))).toBe(true);
});

async function signedIn(who: Account, path: string, options = {}): Promise<Visitor> {
  const visitor = await Visitor.open(url, options);
  await visitor.openSignedIn(who, path);
  await messages(visitor.page).first().waitFor();
  return visitor;
}

test("prints all loaded messages of a conversation", async () => {
  const roomId = await groupOf(ken);
  for (let n = 1; n <= 40; n++) {
    await send(ken, roomId, `Point ${n}, and a word about it`);
  }
  await ann.api.markRead(roomId, 40);
  const { page } = await signedIn(ann, `/r/${roomId}`);
  await message(page, "Point 40,").waitFor();
  expect(await messages(page).count()).toBeLessThan(40);

  await page.emulateMedia({ media: "print" });
  await expect(messages(page)).toHaveCount(40);
  const [first, last, log] = await Promise.all(
    [message(page, "Point 1,"), message(page, "Point 40,"), page.getByRole("log")].map((part) =>
      part.evaluate((element) => element.getBoundingClientRect().toJSON()),
    ),
  );
  expect(first.top).toBeGreaterThanOrEqual(log.top);
  expect(last.top).toBeGreaterThan(first.top + 39 * 20);
  expect(last.bottom).toBeLessThanOrEqual(log.bottom);

  await page.emulateMedia({ media: "screen" });
  await expect.poll(() => messages(page).count()).toBeLessThan(40);
  await expect(message(page, "Point 40,")).toBeVisible();
});
