import { randomUUID } from "node:crypto";
import { account } from "../src/accounts.js";
import { composer, message, NEW_CONTEXT, Visitor } from "../src/browser.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;

test("a channel link opens a preview that follows the channel until it becomes private", async () => {
  const { api } = await account(url, "Owner");
  const ann = await account(url, "Ann");
  const name = `tea-${randomUUID().slice(0, 8)}`;
  const { roomId } = await api.createRoom({ roomType: "channel", name });
  await api.sendMessage(roomId, { clientId: randomUUID(), content: "Sencha" });
  const notes = await ann.api.createRoom({
    roomType: "direct",
    memberIds: [ann.userId],
    unique: true,
  });
  const visitor = await Visitor.open(url, NEW_CONTEXT);
  const { page } = visitor;
  await page.clock.install();
  await visitor.openSignedIn(ann, `/r/${notes.roomId}`);
  await page.getByRole("heading", { name: "Notes to self", level: 1 }).waitFor();

  await composer(page).pressSequentially(`#${name}`);
  await page.getByRole("option", { name }).click();
  await api.updateRoom(roomId, { name: `green-${name}` });
  await api.sendMessage(roomId, { clientId: randomUUID(), content: "Hot", threadSeq: 1 });
  await composer(page).press("Enter");
  await page
    .getByRole("log")
    .getByRole("link", { name: `#green-${name}` })
    .click();
  await page.getByRole("link", { name: "1 reply" }).click();
  await page.getByRole("complementary").getByText("Hot", { exact: true }).waitFor();
  await expect(composer(page)).toHaveCount(0);

  await api.sendMessage(roomId, { clientId: randomUUID(), content: "Iced", threadSeq: 1 });
  await api.sendMessage(roomId, { clientId: randomUUID(), content: "Matcha" });
  await expect.poll(async () => (await api.room(roomId)).lastSeq).toBe(4);
  await page.clock.fastForward(5_000);
  await message(page, "Matcha").waitFor();
  await page.getByRole("complementary").getByText("Iced", { exact: true }).waitFor();

  await api.updateRoom(roomId, { makePrivate: true, name: "Secret" });
  await page.clock.fastForward(5_000);
  await message(page, "Matcha").waitFor({ state: "detached" });
  await page.goto(`/r/${notes.roomId}`);
  await page
    .getByRole("log")
    .getByRole("link", { name: `#${name}` })
    .waitFor();
});
