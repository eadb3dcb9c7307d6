import { randomUUID } from "node:crypto";
import { account } from "../src/accounts.js";
import { composer, message, openSearch, searchField, textIn, Visitor } from "../src/browser.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;

async function group() {
  const [ken, aiko] = await Promise.all([account(url, "Ken"), account(url, "Aiko Mori")]);
  const { roomId } = await ken.api.createRoom({
    roomType: "group",
    name: "Seeds",
    memberIds: [aiko.userId],
  });
  return { ken, aiko, roomId };
}

test("sends code and addresses as typed, without mentions in them", async () => {
  const { ken, aiko, roomId } = await group();
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  await visitor.openSignedIn(ken, `/r/${roomId}`);
  const address = `https://x.test/@${aiko.username}/:smile:/a|b`;
  const typed = ` use std::thread::spawn \`@all :smile:\` ${address}`;

  // The first emoji proves that the emoji and the tokenizer have loaded.
  await composer(page).pressSequentially(":tada:");
  await expect.poll(() => textIn(composer(page))).toBe("🎉");
  await composer(page).pressSequentially(typed);
  await page.keyboard.press("Enter");

  await message(page, "spawn").getByRole("link", { name: address, exact: true }).waitFor();
  const stored = async () => (await aiko.api.messages(roomId)).messages;
  await expect.poll(stored).toMatchObject([{ content: `🎉${typed}` }]);
  expect((await stored())[0]?.mentions).toBeUndefined();
});

test("shows a mention with the display name in lists and search results", async () => {
  const { ken, aiko, roomId } = await group();
  const content = `@${aiko.username} the **acorns** arrived`;
  const shown = "@Aiko Mori the acorns arrived";
  await ken.api.sendMessage(roomId, { clientId: randomUUID(), content });
  await expect.poll(async () => (await aiko.api.search("acorns")).messages.length).toBe(1);
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  await visitor.openSignedIn(aiko, `/r/${roomId}`);
  await message(page, shown).waitFor();

  await page.getByRole("link", { name: "Inbox" }).click();
  await page.getByRole("radio", { name: "Mentions" }).click();
  await page.getByRole("list", { name: "Mentions" }).getByText(shown).waitFor();
  await openSearch(page);
  await searchField(page).fill("acorns");

  const hit = page.getByRole("region", { name: "Messages" }).getByRole("listitem");
  await hit.filter({ hasText: shown }).waitFor();
  await expect.poll(() => hit.locator("mark").allTextContents()).toEqual(["acorns"]);
});
