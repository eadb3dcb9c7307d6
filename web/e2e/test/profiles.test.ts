import { randomUUID } from "node:crypto";
import { account } from "../src/accounts.js";
import { button, composer, message, sendMessage, textIn } from "../src/browser.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const url = sharedServer.url;
const open = visitors();

test("a profile card creates no room, and the first message does", async () => {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  await ken.api.updateMe({ jobTitle: "Buyer", department: ken.userId, phone: "555-0100" });
  const { roomId } = await ken.api.createRoom({
    roomType: "group",
    name: "Market",
    memberIds: [ann.userId],
  });
  await ken.api.sendMessage(roomId, { clientId: randomUUID(), content: `Ask @${ken.username}` });
  const page = await open(ann, `/r/${roomId}`);
  const card = page.getByRole("dialog", { name: "Profile of Ken" });

  const mention = button(message(page, "Ask"), "@Ken");
  await mention.press("Enter");
  await card.getByRole("link", { name: "555-0100" }).waitFor();
  await page.keyboard.press("Escape");
  await mention.and(page.locator(":focus")).waitFor();

  await page.getByRole("link", { name: "People" }).click();
  await page.getByRole("searchbox").fill(`${ken.userId} buyer`);
  await page.keyboard.press("Enter");
  await button(card, "Message").click();
  await composer(page).fill("Hello");
  await page.reload();
  await expect.poll(() => textIn(composer(page))).toBe("Hello");
  expect((await ken.api.rooms()).rooms).toHaveLength(1);

  await sendMessage(page, "Hello, Ken");
  await message(page, "Hello, Ken").waitFor();
  await expect.poll(() => textIn(composer(page))).toBe("");
  expect((await ken.api.rooms()).rooms).toHaveLength(2);
});
