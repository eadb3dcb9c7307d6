import { randomUUID } from "node:crypto";
import type { Page } from "@playwright/test";
import { type Account, account } from "../src/accounts.js";
import {
  countNow,
  message,
  messages,
  messageToolsReady,
  sendMessage,
  sidebar,
  storedMessage,
  Visitor,
} from "../src/browser.js";
import type { ContextOptions } from "../src/contexts.js";
import { openRow } from "../src/inbox.js";
import { navigateTo } from "../src/keyboard.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
let ann: Account;
let ken: Account;

test.beforeAll(async () => {
  [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
});

async function openConversation(...contents: readonly string[]): Promise<string> {
  const { roomId } = await ann.api.createRoom({
    roomType: "group",
    name: "Talk",
    memberIds: [ken.userId],
  });
  for (const content of contents) {
    await ken.api.sendMessage(roomId, { clientId: randomUUID(), content });
  }
  return roomId;
}

async function open(path: string, options: ContextOptions = {}): Promise<Page> {
  const visitor = await Visitor.open(url, options);
  await visitor.signIn(ann, path);
  await messages(visitor.page).first().waitFor();
  return visitor.page;
}

const thread = (page: Page) => page.getByRole("complementary", { name: "Thread" });

test("quotes and replies in a thread by keyboard, and finds saved messages", {
  tag: "@journey",
}, async () => {
  const lines = Array.from({ length: 60 }, (_, i) => `Line ${i + 1}`);
  const roomId = await openConversation("Who has the key?", ...lines);
  // A message's URL leads to the message, even through a sign-in.
  const page = await open(`/r/${roomId}/1`);
  const question = message(page, "Who has the key?").first();
  await question.waitFor();
  await expect.poll(() => question.evaluate((item) => item === document.activeElement)).toBe(true);

  await messageToolsReady(page);
  await navigateTo(question);
  await page.keyboard.press("q");
  await sendMessage(page, "I have it");
  const quote = message(page, "I have it").getByRole("button", { name: "Who has the key?" });
  await ken.api.changes.edit(roomId, 1, "Who has the red key?");
  await message(page, "I have it").getByRole("button", { name: "red key" }).click();
  await message(page, "Line 1").first().waitFor();
  await expect(quote).toHaveCount(0);

  await navigateTo(message(page, "Who has the red key?").first());
  await page.keyboard.press("t");
  await thread(page).getByRole("textbox", { name: "Reply" }).fill("It is in the drawer");
  await page.keyboard.press("Enter");
  await thread(page).getByRole("article").filter({ hasText: "drawer" }).waitFor();
  await message(page, "Who has the red key?").getByRole("link", { name: "1 reply" }).waitFor();
  await page.keyboard.press("Escape");
  await thread(page).waitFor({ state: "detached" });
  expect(await countNow(message(page, "drawer"))).toBe(0);

  await navigateTo(message(page, "Line 2").first());
  await page.keyboard.press("s");
  await page.keyboard.press("u");
  await sidebar(page).getByRole("link", { name: "Later" }).click();
  await page.getByRole("list", { name: "Later" }).getByRole("link", { name: "Line 2" }).waitFor();
  await sidebar(page).getByRole("link", { name: "Talk" }).getByText("unread").waitFor();
});

test("shows new mentions and replies, and opens a thread as a page on a phone", async () => {
  const roomId = await openConversation("Lunch?");
  const send = (content: string, threadSeq?: number) =>
    ken.api.sendMessage(roomId, { clientId: randomUUID(), content, threadSeq });
  const page = await open(`/r/${roomId}`, {
    viewport: { width: 390, height: 780 },
    hasTouch: true,
    isMobile: true,
  });
  await sendMessage(page, "At noon");
  await storedMessage(page, "At noon").waitFor();
  await page.getByRole("link", { name: "Back" }).tap();
  await send("Where?", 2);
  await send(`@${ann.username}さん、where?`);

  await page.getByRole("link", { name: "Inbox" }).getByText("2 new").waitFor();
  await page.getByRole("link", { name: "Inbox" }).tap();
  await page.getByRole("radio", { name: "Mentions" }).tap();
  await page
    .getByRole("list", { name: "Mentions" })
    .getByRole("img", { name: "Mentions you" })
    .waitFor();
  await page.getByRole("radio", { name: "Threads" }).tap();
  await openRow(page, "At noon");
  await thread(page).getByRole("article").filter({ hasText: "Where?" }).waitFor();
  // The inbox is underneath and inert.
  await expect(page.locator("#main[inert]")).toHaveCount(1);
  await page.goBack();
  await page.getByRole("radio", { name: "Threads", exact: true }).waitFor();
});
