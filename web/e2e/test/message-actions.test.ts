import { randomUUID } from "node:crypto";
import type { Page } from "@playwright/test";
import { type Account, account } from "../src/accounts.js";
import { violations } from "../src/axe.js";
import {
  button,
  chooseForMessage,
  composer,
  message,
  messages,
  messageToolsReady,
  NEW_CONTEXT,
  textIn,
  Visitor,
  WITH_SERVICE_WORKER,
} from "../src/browser.js";
import type { ContextOptions } from "../src/contexts.js";
import { navigateTo } from "../src/keyboard.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
let ann: Account;
let ken: Account;

test.beforeAll(async () => {
  [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
});

/** Creates a room for both users with these messages. */
async function openConversation(
  ...contents: readonly (readonly [Account, string])[]
): Promise<string> {
  const { roomId } = await ann.api.createRoom({
    roomType: "group",
    name: "Talk",
    memberIds: [ken.userId],
  });
  for (const [from, content] of contents) {
    await from.api.sendMessage(roomId, { clientId: randomUUID(), content });
  }
  return roomId;
}

async function open(user: Account, roomId: string, options: ContextOptions = {}): Promise<Page> {
  const visitor = await Visitor.open(url, options);
  await visitor.openSignedIn(user, `/r/${roomId}`);
  await messages(visitor.page).first().waitFor();
  await messageToolsReady(visitor.page);
  return visitor.page;
}

/** Opens the room for both users. */
const both = (roomId: string) => Promise.all([open(ann, roomId), open(ken, roomId)]);

/** Stops the page's `Date`, so that the time to undo a deletion never runs out. */
const stopClock = (page: Page) => page.clock.setFixedTime(Date.now());

const act = (page: Page, name: string) =>
  page.getByRole("toolbar", { name: "Message actions" }).getByRole("button", { name });

async function choose(page: Page, text: string, name: string): Promise<void> {
  await message(page, text).hover();
  await button(message(page, text), "More").click();
  await page.getByRole("menuitem", { name }).click();
}

test("adds a reaction with one tap and shows who reacted", { tag: "@journey" }, async () => {
  const roomId = await openConversation([ken, "Lunch at noon?"]);
  const [mine, theirs] = await both(roomId);

  await message(mine, "Lunch").hover();
  await act(mine, "Got it").click();
  const there = message(theirs, "Lunch").getByRole("button", { name: "Got it: Ann" });
  await there.click();
  await message(mine, "Lunch").getByRole("button", { name: "Got it: you and Ken" }).click();
  await message(theirs, "Lunch").getByRole("button", { name: "Got it: you" }).waitFor();

  await act(mine, "React").click();
  await mine.getByRole("searchbox", { name: "Search emoji" }).fill("tada");
  await mine.getByRole("button", { name: "tada" }).first().click();
  await message(theirs, "Lunch").getByRole("button", { name: "🎉: Ann" }).waitFor();
});

test("shows the actions of a message that was hovered before they loaded", async () => {
  const roomId = await openConversation([ken, "Already here"]);
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  await visitor.openSignedIn(ann, `/r/${roomId}`);

  // The pointer stays where the message appears again.
  await message(page, "Already here").hover();
  await page.reload();

  await act(page, "More").waitFor();
});

test("lets the author edit a message while keeping their draft", { tag: "@journey" }, async () => {
  const roomId = await openConversation([ken, "When?"], [ann, "At nine"]);
  const [mine, theirs] = await both(roomId);
  const editor = mine.getByRole("textbox", { name: "Edit the message" });

  await composer(mine).press("ArrowUp");
  await editor.fill("never mind");
  await editor.press("Escape");
  await message(mine, "At nine").waitFor();
  await mine.keyboard.type("a draft");
  await choose(mine, "At nine", "Edit");
  await editor.fill("At ten");
  await editor.press("Enter");

  await message(theirs, "At ten").getByText("edited").waitFor();
  await expect.poll(() => textIn(composer(mine))).toBe("a draft");
  await expect(message(theirs, "At nine")).toHaveCount(0);
  await message(mine, "When?").hover();
  await act(mine, "More").click();
  await expect(mine.getByRole("menuitem", { name: "Edit" })).toHaveCount(0);
});

test("keeps the attachments when an edit removes the text", async () => {
  const roomId = await openConversation([ken, "The plan?"]);
  const bytes = new Blob(["Meet at ten."], { type: "text/plain" });
  const { fileId } = await ann.api.files.send(roomId, bytes, { name: "plan.txt" });
  await ann.api.sendMessage(roomId, {
    ...{ clientId: randomUUID(), content: "Here it is", fileIds: [fileId] },
  });
  const [mine, theirs] = await both(roomId);
  const editor = mine.getByRole("textbox", { name: "Edit the message" });

  await choose(mine, "Here it is", "Edit");
  await editor.fill("");
  await mine.getByRole("button", { name: "Save", exact: true }).click();

  await editor.waitFor({ state: "detached" });
  await message(theirs, "Here it is").waitFor({ state: "detached" });
  await message(theirs, "plan.txt").getByText("edited").waitFor();
  await message(mine, "plan.txt").getByRole("link", { name: "Download plan.txt" }).waitFor();
  await expect(mine.getByRole("dialog")).toHaveCount(0);
  expect(await ann.api.changes.message(roomId, 2)).toMatchObject({ messageType: "file" });
});

test("deletes a message for all users unless it is undone", async () => {
  const roomId = await openConversation([ann, "Too early"], [ann, "Not for here"]);
  const [mine, theirs] = await Promise.all([
    open(ann, roomId, WITH_SERVICE_WORKER),
    open(ken, roomId),
  ]);
  await stopClock(mine);

  await choose(mine, "Too early", "Delete");
  await mine.getByRole("button", { name: "Undo" }).click();
  await message(mine, "Too early").waitFor();
  await choose(mine, "Not for here", "Delete");
  await message(mine, "Message deleted").waitFor();
  await expect(message(theirs, "Not for here")).toHaveCount(1);
  // Leaving the page commits the deletion.
  await mine.context().pages()[0]?.goto("about:blank");

  await message(theirs, "Message deleted").waitFor();
  await expect(message(theirs, "Not for here")).toHaveCount(0);
  await expect(message(theirs, "Too early")).toHaveCount(1);
});

test("shows pinned messages below the title and jumps to them", async () => {
  const roomId = await openConversation([ken, "The address"], [ken, "The menu"]);
  const [mine, theirs] = await both(roomId);
  await chooseForMessage(mine, "The address", "Pin");
  await theirs.getByRole("button", { name: "The address 1/1" }).waitFor();
  await chooseForMessage(mine, "The menu", "Pin");
  await theirs.getByRole("button", { name: "The menu 1/2" }).waitFor();
  for (let i = 0; i < 40; i++) {
    await ann.api.sendMessage(roomId, { clientId: randomUUID(), content: `later ${i}` });
  }
  await message(theirs, "later 39").waitFor();
  await theirs.getByRole("button", { name: "The menu 1/2" }).click();
  await theirs.getByRole("button", { name: "The address 2/2" }).click();
  await theirs.waitForFunction(() => {
    const all = [...document.querySelectorAll("[role=log] article")];
    const box = all
      .find((element) => element.textContent?.includes("address"))
      ?.getBoundingClientRect();
    return box !== undefined && box.top > 0 && box.bottom < innerHeight;
  });
  await ann.api.changes.unpin(roomId, 2);
  await theirs.getByRole("button", { name: "The address 1/1" }).waitFor();
});

test("supports all message actions by keyboard", async () => {
  const roomId = await openConversation([ken, "By hand"], [ann, "Or by key"]);
  const [mine, theirs] = await Promise.all([open(ann, roomId, NEW_CONTEXT), open(ken, roomId)]);

  await navigateTo(message(mine, "By hand"));
  await mine.keyboard.press("2");
  await message(theirs, "By hand").getByRole("button", { name: "👍: Ann" }).waitFor();
  await mine.keyboard.press("ArrowDown");
  await mine.keyboard.press("e");
  const editor = mine.getByRole("textbox", { name: "Edit the message" });
  await editor.press("End");
  await mine.keyboard.type("s");
  await mine.keyboard.press("Enter");
  await message(theirs, "Or by keys").waitFor();
  await navigateTo(message(mine, "Or by keys"));
  await stopClock(mine);
  await mine.keyboard.press("Delete");
  await mine.getByRole("button", { name: "Undo" }).press("Enter");
  await message(mine, "Or by keys").and(mine.locator(":focus")).waitFor();
});

test("shows offline changes immediately, and to others once they are sent", async () => {
  const roomId = await openConversation(
    [ken, "Are you there?"],
    [ann, "On a trian"],
    [ann, "Never mind"],
  );
  const [mine, theirs] = await Promise.all([
    open(ann, roomId, WITH_SERVICE_WORKER),
    open(ken, roomId),
  ]);
  await message(mine, "there").hover();
  await act(mine, "Got it").waitFor();
  await mine.context().setOffline(true);
  await mine.getByText("You are offline.").first().waitFor();

  await message(mine, "there").hover();
  await act(mine, "Got it").click();
  await message(mine, "there").getByRole("button", { name: "Got it: you" }).waitFor();
  await composer(mine).press("ArrowUp");
  await mine.getByRole("textbox", { name: "Edit the message" }).press("Escape");
  await navigateTo(message(mine, "On a trian"));
  await mine.keyboard.press("e");
  await mine.getByRole("textbox", { name: "Edit the message" }).fill("On a train");
  await mine.keyboard.press("Enter");
  await navigateTo(message(mine, "Never mind"));
  await stopClock(mine);
  await mine.keyboard.press("Delete");
  await message(mine, "Message deleted").getByRole("button", { name: "Undo" }).waitFor();
  await expect(message(theirs, "On a trian")).toHaveCount(1);

  await mine.context().setOffline(false);
  await message(theirs, "On a train").waitFor();
  await message(theirs, "there").getByRole("button", { name: "Got it: Ann" }).waitFor();
});

test("opens message actions with a long press on a phone", async () => {
  const roomId = await openConversation([ken, "A long press"], [ann, "Noted"], [ann, "Done"]);
  await ken.api.markRead(roomId, 2);
  const page = await open(ann, roomId, {
    viewport: { width: 390, height: 780 },
    hasTouch: true,
    isMobile: true,
  });
  await page.getByRole("button", { name: "Ken has read up to here" }).waitFor();
  expect(await violations(page, "read receipt")).toEqual([]);
  const touch = await page.context().newCDPSession(page);
  const box = await message(page, "A long press").locator("[data-prose]").boundingBox();
  const point = { x: (box?.x ?? 0) + 20, y: (box?.y ?? 0) + 10 };
  await touch.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [point] });
  const sheet = page.getByRole("dialog", { name: "Message actions" });
  await sheet.waitFor();
  await touch.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
  await sheet.getByText("A long press").waitFor();
  await sheet.getByRole("button", { name: "More actions" }).click();
  await sheet.getByRole("button", { name: "Report message" }).waitFor();
  await sheet.getByRole("button", { name: "More actions" }).click();
  await sheet.getByRole("button", { name: "🙏" }).click();
  await message(page, "A long press").getByRole("button", { name: "🙏: you" }).waitFor();
});
