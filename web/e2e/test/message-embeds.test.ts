import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import type { NewMessage } from "@kodama/client";
import type { Page } from "@playwright/test";
import { type Account, account } from "../src/accounts.js";
import {
  button,
  chooseForMessage,
  closeDialog,
  message,
  openSearch,
  searchField,
} from "../src/browser.js";
import { makeRemindersDue } from "../src/database.js";
import { skipIfMissing } from "../src/executables.js";
import { checkScreen, expectLoaded } from "../src/screens.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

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
const open = visitors();
const IMAGE = readFileSync(new URL("../../app/public/icons/kodama-192.png", import.meta.url));

/** Creates a private room that Ann owns. `send` posts as Ann. */
async function group(name: string, members: readonly Account[] = [ken, mei]) {
  const { roomId } = await ann.api.createRoom({
    roomType: "group",
    name,
    memberIds: members.map(({ userId }) => userId),
  });
  const send = (content: string, fields: Partial<NewMessage> = {}) =>
    ann.api.sendMessage(roomId, { clientId: randomUUID(), content, ...fields });
  return { roomId, path: `/r/${roomId}`, send };
}

const ownVote = (page: Page, name: string) => page.getByRole("button", { name, pressed: true });

test("an anonymous vote survives other votes and a reload, and reaches a second device", async () => {
  const { roomId, path, send } = await group("Lunch");
  await send("Where do we eat?", { poll: { options: ["Soba", "Curry"], anonymous: true } });
  await send("Which days?", { poll: { options: ["Monday", "Friday"], multiple: true } });
  const [page, second] = await Promise.all([open(ann, path), open(ann, path)]);
  await button(page, "Soba, 0 votes").press("Space");
  await ownVote(second, "Soba, 1 vote").waitFor();
  await ken.api.changes.vote(roomId, 1, [0]);
  await ownVote(second, "Soba, 2 votes").waitFor();
  await page.reload();
  await ownVote(page, "Soba, 2 votes").click();
  await second.getByRole("button", { name: "Soba, 1 vote", pressed: false }).waitFor();

  await button(page, "Monday, 0 votes").click();
  await button(page, "Friday, 0 votes").click();
  await ken.api.changes.vote(roomId, 2, [1]);
  await expect(ownVote(second, "Friday, 2 votes")).toHaveAttribute("title", "you and Ken");
  await chooseForMessage(page, "Where do we eat?", "Close poll");
  await closeDialog(page, "Close poll");
  await second.getByText("1 vote · Anonymous · Closed").waitFor();
  await ann.api.updateRoom(roomId, { topic: "Orders close at 11" });
  await second.locator("main header").getByText("Orders close at 11").waitFor();
  await checkScreen(second, "polls");
  await button(second, "Show voters").click();
  await second.getByRole("region", { name: "Friday" }).getByText("Ken", { exact: true }).waitFor();
  await checkScreen(second, "poll-voters");
});

test("lists the members who have not confirmed or read a message, also from a thread", async () => {
  const { path, send } = await group("Safety");
  await send("Fire drill on Friday", { confirm: true });
  const page = await open(ken, path);
  await button(page, "Confirm").press("Enter");
  await checkScreen(page, "confirmation");
  const author = await open(ann, `${path}/thread/1`);
  await button(author.locator("[data-part=panel]"), "1 confirmed").click();
  await author.getByRole("list", { name: "Not confirmed" }).getByText("Mei").waitFor();
  await author.getByRole("dialog").getByText("1 member").waitFor();
  await checkScreen(author, "confirmations");

  await chooseForMessage(page, "Fire drill", "View read receipts");
  await page.getByRole("radio", { name: "Not read" }).click();
  await page.getByRole("list", { name: "Not read" }).getByText("Mei").waitFor();
  await closeDialog(page);
  await chooseForMessage(page, "Fire drill", "Why was I not notified?");
  await page.getByRole("dialog", { name: "Why was I not notified?" }).waitFor();
});

test("a forward copies text and files, and a link shows a message only to its readers", async () => {
  const source = await group("Board", [mei]);
  const target = await group("Staff");
  const { fileId } = await ann.api.files.send(
    source.roomId,
    new File([IMAGE], "logo.png", { type: "image/png" }),
  );
  await source.send("The new logo", { fileIds: [fileId] });
  await source.send("The budget is approved");
  const page = await open(ann, source.path);
  await chooseForMessage(page, "The new logo", "Forward");
  await page.getByRole("radio", { name: "Staff" }).check();
  await checkScreen(page, "forward-dialog");
  await closeDialog(page, "Forward");
  await target.send(`See ${url}${source.path}/2`);

  await page.goto(target.path);
  await message(page, "The budget is approved").waitFor();
  await ann.api.changes.edit(source.roomId, 2, "The budget is on hold");
  await message(page, "The budget is on hold").waitFor();
  await checkScreen(page, "forwarded");

  const outsider = await open(ken, target.path);
  await message(outsider, "you do not have access").waitFor();
  await expectLoaded(message(outsider, "Forwarded").locator("blockquote img"));
  await expect(outsider.getByRole("log").getByText("The new logo")).toHaveCount(1);
});

test("a due reminder stays on the page until it is opened", async () => {
  skipIfMissing("postgresql");
  const { roomId, path, send } = await group("Tasks");
  await send("Order the timber");
  const page = await open(mei, path);
  await chooseForMessage(page, "timber", "Remind me");
  await closeDialog(page, "Set reminder");
  await page.getByRole("link", { name: "Later" }).click();
  await ann.api.changes.edit(roomId, 1, "Order the cedar");
  await page
    .getByRole("listitem")
    .filter({ hasText: "cedar" })
    .getByText("Reminder set for")
    .waitFor();

  await makeRemindersDue(sharedServer.dataDirectory, mei.userId);
  const banner = page.getByRole("region", { name: "Reminder" });
  await banner.waitFor();
  await checkScreen(page, "reminder");
  await banner.getByRole("link", { name: "Order the cedar" }).click();
  await message(page, "cedar").waitFor();
  await banner.waitFor({ state: "detached" });
});

test("only the author can tick a checklist", async () => {
  const { path, send } = await group("Packing");
  await send("- [ ] Tent\n- [ ] Stove");
  const [page, other] = await Promise.all([open(ann, path), open(ken, path)]);
  await page.getByRole("checkbox").first().press("Space");
  await page.getByRole("checkbox").last().click();
  await other.getByRole("checkbox", { checked: true, disabled: true }).nth(1).waitFor();
});

test("topics, poll options, forwards and quotes read like a message", async () => {
  const source = await group("Entrance");
  await source.send(`The **gate code** changes on Friday, ask @${mei.username}`);
  await source.send("FYI", { forward: { roomId: source.roomId, seq: 1 } });
  const { roomId, path, send } = await group("Rota", [ken]);
  await ann.api.updateRoom(roomId, { topic: "**Rota:** https://example.com/rota" });
  await send("Please note", { forward: { roomId: source.roomId, seq: 2 } });
  await send("Where?", {
    quoteSeq: 1,
    poll: { options: ["**Soba** ([menu](https://example.com/menu))", "Curry"] },
  });
  const page = await open(ken, path);
  await page.locator("main header").getByRole("link", { name: "example.com/rota" }).waitFor();
  await page.locator("blockquote blockquote").getByText("@Mei", { exact: true }).waitFor();
  await page
    .getByText("Please note · Forwarded: FYI The gate code changes on Friday, ask @Mei")
    .waitFor();
  await button(page, "Soba (menu), 0 votes").waitFor();
  await page.getByRole("link", { name: "menu", exact: true }).waitFor();
  await checkScreen(page, "rendered-texts");

  await expect.poll(async () => (await ken.api.search("gate")).messages).toHaveLength(3);
  await openSearch(page);
  await searchField(page).fill("gate");
  await page.keyboard.press("Enter");
  await page
    .locator("[data-row]", { hasText: "Please note" })
    .locator("mark", { hasText: "gate" })
    .waitFor();
  await checkScreen(page, "forwarded-search");
});
