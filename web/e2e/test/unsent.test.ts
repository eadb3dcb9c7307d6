import { randomUUID } from "node:crypto";
import type { Page } from "@playwright/test";
import { type Account, account, apiFor, direct } from "../src/accounts.js";
import {
  button,
  composer,
  connectNow,
  message,
  sendMessage,
  signOut,
  textIn,
  Visitor,
  WITH_SERVICE_WORKER,
} from "../src/browser.js";
import { API_KEY } from "../src/server.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
let ann: Account;
let ken: Account;

test.beforeAll(async () => {
  [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
});

const editor = (page: Page) => page.getByRole("textbox", { name: "Edit the message" });
const banner = (page: Page) => page.getByRole("region", { name: "Unsent text" });

/** Opens a room of Ken's as Ann, with the editor open on her only message. */
async function startEditing() {
  const { roomId } = await ken.api.createRoom({
    roomType: "group",
    name: "Plans",
    memberIds: [ann.userId],
  });
  await ann.api.sendMessage(roomId, { clientId: randomUUID(), content: "At nine" });
  // A row below the editor, which its suggestions must cover.
  await ken.api.sendMessage(roomId, { clientId: randomUUID(), content: "Fine\n".repeat(8) });
  const visitor = await Visitor.open(url, WITH_SERVICE_WORKER);
  await visitor.openSignedIn(ann, `/r/${roomId}`);
  const { page } = visitor;
  await message(page, "At nine").waitFor();
  await page.locator("[data-message-tools]").waitFor();
  await composer(page).press("ArrowUp");
  await editor(page).and(page.locator(":focus")).waitFor();
  return { visitor, page, roomId };
}

test("keeps an edit through a reload and a conflict with another device", async () => {
  const { visitor, page, roomId } = await startEditing();
  await page.keyboard.type(" with @");
  await page.getByRole("option", { name: /Ken/ }).click();
  const text = `At nine with @${ken.username}`;
  await expect.poll(() => textIn(editor(page))).toBe("At nine with @Ken ");

  await ann.api.changes.edit(roomId, 1, "At ten");
  await page.reload();
  await message(page, "At ten").getByRole("button", { name: "Continue editing" }).click();
  await editor(page).press("Enter");
  await message(page, "edited on another device")
    .getByRole("button", { name: "Edit again" })
    .click();
  await editor(page).press("Enter");

  await expect.poll(async () => (await ann.api.changes.message(roomId, 1)).content).toBe(text);
  await banner(page).waitFor({ state: "detached" });
  expect(visitor.consoleErrors).toEqual([]);
});

test("keeps a draft that another device replaces, and asks before sign-out destroys it", async () => {
  const mei = await account(url, "Mei");
  const { roomId } = await direct(mei, ken);
  const visitors = [await Visitor.open(url, WITH_SERVICE_WORKER), await Visitor.open(url)] as const;
  await Promise.all(visitors.map((visitor) => visitor.openSignedIn(mei, `/r/${roomId}`)));
  const [{ page: desktop }, { page: phone }] = visitors;
  const draftOf = (page: Page) => expect.poll(() => textIn(composer(page)));
  await composer(desktop).fill("A long plan for Monday");
  await draftOf(phone).toBe("A long plan for Monday");

  await sendMessage(phone, "late");
  await button(banner(desktop), "Show").click();
  await banner(desktop).getByText("A long plan for Monday").waitFor();
  await draftOf(desktop).toBe("");
  await draftOf(phone).toBe("");

  await expect
    .poll(() => desktop.evaluate(() => navigator.serviceWorker.controller?.state))
    .toBe("activated");
  await desktop.context().setOffline(true);
  await composer(desktop).press("Control+z");
  await draftOf(desktop).toBe("A long plan for Monday");
  await banner(desktop).waitFor({ state: "detached" });
  await signOut(desktop);
  await desktop.getByText("1 message has not been sent yet").waitFor();
});

test("deletes the saved drafts of a deactivated user from the browser", async () => {
  const mei = await account(url, "Mei");
  const { roomId } = await direct(mei, ken);
  await mei.api.drafts.save({ roomId, rev: 0, content: "Confidential" });
  const visitor = await Visitor.open(url);
  await visitor.openSignedIn(mei, `/r/${roomId}`);
  const stored = () => visitor.page.evaluate(() => JSON.stringify(localStorage));
  await expect.poll(stored).toContain("Confidential");

  await apiFor(url, API_KEY).admin.changePerson(mei.userId, { deactivated: true });

  await expect.poll(stored).not.toContain("Confidential");
});

test("recovers rejected text in an archived room and after the room is deleted", async () => {
  const { page, roomId } = await startEditing();
  await page.context().setOffline(true);
  await page.getByTestId("connection").waitFor();
  await editor(page).fill("My edit");
  await editor(page).press("Enter");
  await sendMessage(page, "First message");
  await sendMessage(page, "Second message");
  await composer(page).fill("My draft");
  await ken.api.updateRoom(roomId, { archived: true });
  await page.context().setOffline(false);
  await connectNow(page);
  await banner(page).getByText("4 messages or edits were not sent.").waitFor();
  await message(page, "First message")
    .getByText("This conversation is archived and read-only.")
    .waitFor();

  await ken.api.updateRoom(roomId, { archived: false });
  await composer(page).waitFor();
  await message(page, "First message").getByRole("button", { name: "Edit", exact: true }).click();
  await expect.poll(() => textIn(composer(page))).toBe("My draft\nFirst message");

  await ken.api.deleteRoom(roomId);
  await composer(page).waitFor({ state: "detached" });
  await page.reload();
  await banner(page).getByRole("button", { name: "Show" }).click();
  for (const text of ["My edit", "Second message", "My draft"]) {
    await banner(page).getByText(text).waitFor();
  }
});
