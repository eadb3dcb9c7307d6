import { randomUUID } from "node:crypto";
import type { Locator, Page } from "@playwright/test";
import { account, direct } from "../src/accounts.js";
import {
  composer,
  details,
  message,
  openDetails,
  sidebar,
  textIn,
  Visitor,
} from "../src/browser.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true };

/** Returns an element's left and right edges. */
async function span(part: Locator): Promise<readonly [number, number]> {
  const { x = 0, width = 0 } = (await part.boundingBox()) ?? {};
  return [x, x + width];
}

/** The names of the rooms in the list, from top to bottom. */
function listed(page: Page): Promise<readonly (string | null)[]> {
  return sidebar(page)
    .locator("a[href^='/r/'] bdi")
    .evaluateAll((all) => all.map((item) => item.textContent));
}

test("shows the details panel next to the room, never over it", async () => {
  const ann = await account(url, "Ann");
  const { roomId } = await ann.api.createRoom({ roomType: "group", name: "Tea" });
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  await visitor.openSignedIn(ann, `/r/${roomId}`);
  await openDetails(page);

  for (const [width, list] of [
    [1440, 272],
    [1024, 56],
    [720, 56],
  ] as const) {
    await page.setViewportSize({ width, height: 800 });
    await expect.poll(async () => (await span(sidebar(page)))[1]).toBeLessThanOrEqual(list);
    const [, listEnd] = await span(sidebar(page));
    const [from, to] = await span(page.getByRole("main"));
    const [begin, end] = await span(details(page));
    expect(listEnd).toBeLessThanOrEqual(from);
    expect(to).toBeLessThanOrEqual(begin);
    expect(end).toBeLessThanOrEqual(width);
    expect(to - from).toBeGreaterThan(280);
  }
});

test("closes one layer at a time with Back on a phone", async () => {
  const ann = await account(url, "Ann");
  const { roomId } = await ann.api.createRoom({ roomType: "group", name: "Tea" });
  const visitor = await Visitor.open(url, PHONE);
  const { page } = visitor;
  const dialog = page.getByRole("dialog");
  await visitor.openSignedIn(ann);
  await sidebar(page).getByRole("link", { name: "Tea" }).tap();
  await openDetails(page);
  await details(page).getByRole("button", { name: "Rename" }).tap();
  await dialog.waitFor();

  await page.goBack();
  await dialog.waitFor({ state: "detached" });
  await details(page).waitFor();
  await page.goBack();
  await details(page).waitFor({ state: "detached" });
  await composer(page).waitFor();
  expect(new URL(page.url()).pathname).toBe(`/r/${roomId}`);
  await page.goBack();
  await sidebar(page).getByRole("link", { name: "Tea" }).waitFor();

  // The in-page back arrow also goes up without adding a history entry.
  await sidebar(page).getByRole("link", { name: "Tea" }).tap();
  await page.getByRole("link", { name: "Back" }).tap();
  await sidebar(page).waitFor();
  expect(new URL(page.url()).pathname).toBe("/");
});

test("keeps rooms in their place when they are read, and filters the unread ones", async () => {
  const ann = await account(url, "Ann");
  const ken = await account(url, "Ken");
  const conversation = await direct(ann, ken);
  const create = (name: string) =>
    ken.api.createRoom({ roomType: "group", name, memberIds: [ann.userId] });
  const [alpha, zeta] = [await create("Alpha"), await create("Zeta")];
  await create("Beta");
  const write = (roomId: string, content: string) =>
    ken.api.sendMessage(roomId, { clientId: randomUUID(), content });
  await write(zeta.roomId, "Anybody?");
  await write(alpha.roomId, `@${ann.username} are you there?`);
  await write(conversation.roomId, "Hello");
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  await visitor.openSignedIn(ann);

  // Direct rooms first, then channels by name.
  await expect.poll(() => listed(page)).toEqual(["Ken", "Alpha", "Beta", "Zeta"]);
  await sidebar(page).getByText("Ken mentioned you").waitFor();
  await sidebar(page).getByRole("link", { name: "Alpha" }).click();
  await message(page, "are you there?").waitFor();
  await sidebar(page).getByText("Ken mentioned you").waitFor({ state: "detached" });
  await expect.poll(() => listed(page)).toEqual(["Ken", "Alpha", "Beta", "Zeta"]);
  await expect.poll(async () => (await ann.api.room(alpha.roomId)).unread).toBe(0);
  await sidebar(page).getByRole("link", { name: "Beta" }).click();
  await sidebar(page).getByRole("button", { name: "Unread only" }).click();
  await expect.poll(() => listed(page)).toEqual(["Ken", "Beta", "Zeta"]);
});

test("receives text shared by another app into a conversation", async () => {
  const ann = await account(url, "Ann");
  await direct(ann, await account(url, "Ken"));
  const visitor = await Visitor.open(url, PHONE);
  const { page } = visitor;

  // This also works if the user has to sign in first.
  await visitor.signIn(ann, "/share?title=Tea&url=https%3A%2F%2Fexample.org%2Ftea");
  await page.getByRole("link", { name: "Ken" }).tap();

  await composer(page).waitFor();
  await expect.poll(() => textIn(composer(page))).toBe("Tea\nhttps://example.org/tea");
});
