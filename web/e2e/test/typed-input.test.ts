import { randomUUID } from "node:crypto";
import type { Locator } from "@playwright/test";
import { account } from "../src/accounts.js";
import {
  button,
  closeDialog,
  composer,
  message,
  messageToolsReady,
  NEW_CONTEXT,
  textIn,
  Visitor,
} from "../src/browser.js";
import { openRow } from "../src/inbox.js";
import { checkScreen } from "../src/screens.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
const SENTENCE = "pls keep 12, ok";

/** Opens a page for Ann, after Ken has sent her these messages. ROOM stands for the room's ID. */
async function open(path: string, ...contents: readonly string[]) {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  await ann.api.setNotificationKeywords(["invoice"]);
  const { roomId } = await ken.api.createRoom({
    roomType: "group",
    name: "Talk",
    memberIds: [ann.userId],
  });
  for (const content of contents) {
    await ken.api.sendMessage(roomId, { clientId: randomUUID(), content });
  }
  const visitor = await Visitor.open(url);
  await visitor.openSignedIn(ann, path.replace("ROOM", roomId));
  return visitor.page;
}

const directionOf = (text: Locator) => text.evaluate((it) => getComputedStyle(it).direction);

test("typing after a link or a click goes to the nearest composer", async () => {
  const page = await open("/r/ROOM/1", "First", "Second");
  const { keyboard } = page;
  await message(page, "First").and(page.locator(":focus")).waitFor();
  await messageToolsReady(page);
  await keyboard.type("1 ");
  await keyboard.press("Shift+Tab");
  await message(page, "Second").getByText("Second").click();
  await keyboard.type(SENTENCE);
  await expect.poll(() => textIn(composer(page))).toBe(`1 ${SENTENCE}`);

  await message(page, "Second").getByText("Second").click();
  await keyboard.press("ArrowUp");
  await keyboard.press("t");
  const thread = page.locator("[data-part=panel]");
  const reply = thread.getByRole("textbox");
  await reply.and(page.locator(":focus")).waitFor();
  await thread.getByRole("article").getByText("First").click();
  await keyboard.type(SENTENCE);
  await expect.poll(() => textIn(reply)).toBe(SENTENCE);

  // An IME needs the focus before its first key.
  const devtools = await page.context().newCDPSession(page);
  for (const text of ["は", "い"]) {
    await devtools.send("Input.imeSetComposition", { text, selectionStart: 1, selectionEnd: 1 });
    await keyboard.insertText(text);
    await thread.getByRole("article").getByText("First").click();
  }
  await expect.poll(() => textIn(reply)).toBe(`${SENTENCE}はい`);
  await expect(page.getByRole("log").getByRole("button", { pressed: true })).toHaveCount(0);

  await reply.fill("@ken أولا راجع ملف README ثم أخبرني أخيرا!");
  await expect.poll(() => directionOf(reply)).toBe("rtl");
});

test("the inbox shows matched keywords, and typing after a click starts a reply", async () => {
  const page = await open("/inbox", "Two invoices, one **INVOICE**", "See `invoice.pdf`");
  await openRow(page, "invoice");
  await message(page, "See").getByText("Keyword: invoice").waitFor();
  await expect.poll(() => page.locator("mark").allTextContents()).toEqual(["INVOICE"]);
  await page.locator("mark").click();
  await page.keyboard.type(`each ${SENTENCE}`);
  await expect.poll(() => textIn(composer(page))).toBe(`each ${SENTENCE}`);
  await checkScreen(page, "keywords");
});

test("unsaved settings keep Save in view, and survive a link, Back and a reload", async () => {
  const visitor = await Visitor.open(url, NEW_CONTEXT);
  const { page } = visitor;
  await visitor.openSignedIn({ username: sharedServer.admin }, "/manage/messages/uploads");
  const follow = (name: string) => page.getByRole("link", { name, exact: true }).click();
  const title = (name: string) => page.getByRole("heading", { name, level: 1 }).waitFor();
  await page.getByLabel("Allowed file types").fill("pdf");
  await follow("Server");
  await closeDialog(page, "Discard");

  await page.getByLabel("Team name").fill("Unsaved");
  const save = await button(page, "Save").boundingBox();
  expect(save && save.y + save.height).toBeLessThan(page.viewportSize()?.height ?? 0);
  await checkScreen(page, "unsaved-settings");
  await page.evaluate(() => history.back());
  await closeDialog(page, "Keep editing");
  const warning = page.waitForEvent("dialog").then((dialog) => dialog.dismiss());
  await page.evaluate(() => void setTimeout(() => location.reload()));
  await warning;
  await expect(page.getByLabel("Team name")).toHaveValue("Unsaved");
  expect(page.url()).toMatch(/server$/);

  await page.evaluate(() => history.back());
  await closeDialog(page, "Discard");
  await title("Messages and files");
});
