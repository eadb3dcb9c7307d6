import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { NewMessage } from "@kodama/client";
import type { Locator, Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { type Account, account, sendMany } from "../src/accounts.js";
import { button, chooseFromMenu, closeDialog, message, messageToolsReady } from "../src/browser.js";
import { makeRemindersDue } from "../src/database.js";
import { skipIfMissing } from "../src/executables.js";
import { checkScreen } from "../src/screens.js";
import { KodamaServer } from "../src/server.js";
import { visitors } from "../src/visitors.js";

let server: KodamaServer;
let url: string;
let admin: Account["api"]["admin"];
let ann: Account;
let ken: Account;
let mei: Account;

beforeAll(async () => {
  // On the shared server, link previews would fetch the external URLs that other tests post.
  server = await KodamaServer.start("--outbound.allowed-networks=127.0.0.0/8");
  url = server.url;
  admin = (await account(url, "Ada")).api.admin;
  [ann, ken, mei] = await Promise.all([
    account(url, "Ann"),
    account(url, "Ken"),
    account(url, "Mei"),
  ]);
});
afterAll(() => server.close());

const visit = visitors();
const open = (user: Account, path: string) => visit(user, path, { baseURL: url });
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

async function choose(page: Page, text: string, item: string): Promise<void> {
  await messageToolsReady(page);
  await message(page, text).hover();
  await chooseFromMenu(page, "More", item);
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
  expect(await ownVote(second, "Friday, 2 votes").getAttribute("title")).toBe("you and Ken");
  await choose(page, "Where do we eat?", "Close poll");
  await closeDialog(page, "Close poll");
  await second.getByText("1 vote · Anonymous · Closed").waitFor();
  await ann.api.updateRoom(roomId, { topic: "Orders close at 11" });
  await second.locator("main header").getByText("Orders close at 11").waitFor();
  await checkScreen(second, "polls");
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

  await choose(page, "Fire drill", "View read receipts");
  await page.getByRole("radio", { name: "Not read" }).click();
  await page.getByRole("list", { name: "Not read" }).getByText("Mei").waitFor();
  await closeDialog(page);
  await choose(page, "Fire drill", "Why was I not notified?");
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
  await choose(page, "The new logo", "Forward");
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
  expect(await outsider.getByRole("log").getByText("The new logo").count()).toBe(1);
});

function expectLoaded(image: Locator): Promise<void> {
  return expect
    .poll(() => image.evaluate((element: HTMLImageElement) => element.naturalWidth))
    .toBeGreaterThan(0);
}

test("a due reminder stays on the page until it is opened", async (context) => {
  skipIfMissing(context, "postgresql");
  const { roomId, path, send } = await group("Tasks");
  await send("Order the timber");
  const page = await open(mei, path);
  await choose(page, "timber", "Remind me");
  await closeDialog(page, "Set reminder");
  await page.getByRole("link", { name: "Later" }).click();
  await ann.api.changes.edit(roomId, 1, "Order the cedar");
  await page
    .getByRole("article")
    .filter({ hasText: "cedar" })
    .getByText("Reminder set for")
    .waitFor();

  await makeRemindersDue(server.dataDirectory, mei.userId);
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

/** Turns link previews on for one test, and returns the URL of a page with Open Graph tags. */
async function startSite(): Promise<string> {
  const site = createServer((request, response) => {
    const isImage = request.url === "/logo.png";
    response.setHeader("Content-Type", isImage ? "image/png" : "text/html");
    response.end(
      isImage
        ? IMAGE
        : `<title>Cedar prices</title><meta property="og:image" content="/logo.png">
      <meta property="og:description" content="Prices for beams and boards, updated every week.">`,
    );
  }).listen(0, "127.0.0.1");
  await once(site, "listening");
  onTestFinished(async () => {
    site.close();
    await admin.changeSettings({ linkPreviews: false });
  });
  await admin.changeSettings({ linkPreviews: true });
  return `http://127.0.0.1:${(site.address() as AddressInfo).port}/`;
}

test.each(["room", "thread"])(
  "a late link preview keeps the reading position in a %s",
  async (place) => {
    const site = await startSite();
    const { roomId, path, send } = await group("Timber");
    const lines = Array.from({ length: 45 }, (_, i) => `Line ${i + 2}.\nSecond line`);
    await send("Root");
    if (place === "room") {
      await sendMany(url, ann, roomId, lines);
    } else {
      for (const line of lines) {
        await send(line, { threadSeq: 1 });
      }
    }
    const page = await open(ann, place === "room" ? `${path}/12` : `${path}/thread/1/12`);
    const [linking, reading] = [message(page, "Line 10."), message(page, "Line 12.")];
    const top = async () => (await reading.boundingBox())?.y;
    await reading.hover();
    // Scrolls until the message that gets the preview is cut off at the top.
    const distance = await linking.evaluate((row) =>
      Math.round(
        row.getBoundingClientRect().top -
          Number(row.closest("[role=log]")?.getBoundingClientRect().top) +
          20,
      ),
    );
    const expected = Number(await top()) - distance;
    await page.mouse.wheel(0, distance);
    await expect.poll(top).toBeCloseTo(expected, -0.5);

    await ann.api.changes.edit(roomId, 10, `Line 10.\n${site}`);
    const preview = linking.getByRole("link", { name: "Cedar prices" });
    await expectLoaded(preview.locator("img"));
    expect(await top()).toBeCloseTo(expected, -0.5);

    await page.mouse.wheel(0, -300);
    await checkScreen(page, `link-preview-${place}`);
    await choose(page, "Line 10.", "Remove link previews");
    await preview.waitFor({ state: "detached" });
  },
);
