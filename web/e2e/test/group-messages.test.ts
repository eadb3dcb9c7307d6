import { randomUUID } from "node:crypto";
import { account } from "../src/accounts.js";
import {
  button,
  details,
  message,
  messageToolsReady,
  openDetails,
  openMenu,
  sidebar,
  switcher,
  Visitor,
} from "../src/browser.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;

test("a group message keeps its history private, and is found after the one-to-one conversation", async () => {
  const ann = await account(url, "Ann");
  const ken = await account(url, "Ken");
  const mei = await account(url, "Mei");
  const olga = await account(url, "Olga");
  const paul = await account(url, "Paul");
  const { roomId } = await ann.api.createRoom({
    roomType: "group",
    memberIds: [ken.userId, mei.userId],
    unique: true,
  });
  await ken.api.sendMessage(roomId, { clientId: randomUUID(), content: "Confidential" });
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  const dialog = page.getByRole("dialog");
  const title = (name: string) => page.getByRole("heading", { name, exact: true, level: 1 });
  const choose = async (username: string) => {
    await openDetails(page, "Members");
    await button(details(page), "Invite").click();
    await dialog.getByRole("searchbox").fill(username);
    await dialog.getByText(`@${username}`).click();
  };
  await visitor.openSignedIn(ann, `/r/${roomId}`);

  await messageToolsReady(page);
  await message(page, "Confidential").hover();
  await openMenu(page, () => button(page.getByRole("toolbar"), "More").click());
  await expect(page.getByRole("menuitem", { name: "Delete" })).toHaveCount(0);
  await page.keyboard.press("Escape");

  await choose(olga.username);
  await button(dialog, "Open conversation").click();
  await title("Olga, Ken, Mei").waitFor();
  expect((await olga.api.rooms()).rooms).toMatchObject([{ equalRights: true, lastSeq: 0 }]);

  await sidebar(page).getByText("Ken, Mei", { exact: true }).click();
  await title("Ken, Mei").waitFor();
  await choose(paul.username);
  await dialog.getByRole("switch", { name: "Share the message history" }).check();
  await dialog.getByRole("button", { name: /^Invite/ }).click();
  await title("Paul, Ken, Mei").waitFor();
  expect((await paul.api.room(roomId)).lastMessage?.content).toBe("Confidential");

  await dialog.waitFor({ state: "detached" });
  await page.waitForFunction(() => !history.state?.layers);
  await page.keyboard.press("Control+k");
  await switcher(page).getByRole("searchbox").fill(ken.username);
  await switcher(page).getByText("Olga, Ken, Mei").waitFor();
  await page.keyboard.press("Enter");
  await title("Ken").waitFor();
  expect(visitor.consoleErrors).toEqual([]);
});

test("a new page continues the slow mode countdown", async () => {
  const ann = await account(url, "Ann");
  const ken = await account(url, "Ken");
  const { roomId } = await ann.api.createRoom({
    roomType: "group",
    name: "Slow",
    memberIds: [ken.userId],
  });
  await ann.api.updateRoom(roomId, { slowModeS: 600 });
  await ken.api.sendMessage(roomId, { clientId: randomUUID(), content: "First" });
  const visitor = await Visitor.open(url);

  await visitor.openSignedIn(ken, `/r/${roomId}`);

  await expect.poll(() => visitor.page.getByRole("timer").textContent()).toMatch(/\d:\d\d/);
});
