import { randomUUID } from "node:crypto";
import { account, direct } from "../src/accounts.js";
import { composer, message, sendMessage, Visitor } from "../src/browser.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;

test("a new custom emoji reaches connected users until it is removed", async () => {
  const [ann, ken] = [await account(url, "Ann"), await account(url, "Ken")];
  const { roomId } = await direct(ann, ken);
  await ken.api.sendMessage(roomId, { clientId: randomUUID(), content: "Ready?" });
  const [here, there] = [await Visitor.open(url), await Visitor.open(url)];
  await Promise.all([here.openSignedIn(ann, "/settings"), there.openSignedIn(ken, `/r/${roomId}`)]);
  const { page } = here;
  await composer(there.page).waitFor();
  const name = `了解です${Date.now()}`;

  await page.getByRole("button", { name: "Add or remove" }).click();
  const dialog = page.getByRole("dialog");
  await dialog.locator("input[type=file]").setInputFiles({
    name: "ok.png",
    mimeType: "image/png",
    buffer: await page.screenshot({ clip: { x: 0, y: 0, width: 80, height: 80 } }),
  });
  await dialog.getByRole("textbox", { name: "Name" }).fill(name);
  await dialog.getByRole("button", { name: "Add", exact: true }).click();
  await dialog.getByText(`:${name}:`).waitFor();

  await here.openSignedIn(ann, `/r/${roomId}`);
  await composer(page).waitFor();
  await sendMessage(page, `はい:${name}:`);
  const shown = message(there.page, "はい").locator(`[title=":${name}:"] img`);
  await expect.poll(() => shown.evaluate((img: HTMLImageElement) => img.naturalWidth)).toBe(80);

  await message(page, "Ready?").hover();
  await page.getByRole("button", { name: "React", exact: true }).click();
  await page
    .getByRole("button", { name: `:${name}:` })
    .first()
    .click();
  const reaction = message(there.page, "Ready?").getByRole("button", { name: `:${name}:: Ann` });
  await reaction.locator("img").first().waitFor();

  await ann.api.emoji.remove(name);
  await there.page.reload();
  await message(there.page, `はい:${name}:`).waitFor();
  await shown.waitFor({ state: "detached" });
  expect([...here.consoleErrors, ...there.consoleErrors]).toEqual([]);
});
