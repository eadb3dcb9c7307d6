import { randomUUID } from "node:crypto";
import type { Locator, Page } from "@playwright/test";
import { type Account, account, sendMany } from "../src/accounts.js";
import { jump, message, NEW_CONTEXT, sidebar, switcher, Visitor } from "../src/browser.js";
import { rows } from "../src/inbox.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
const numbered = (count: number) => Array.from({ length: count }, (_, i) => `note ${i + 1}.`);

async function team() {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const createRoom = async (name: string, texts: readonly string[]) => {
    const memberIds = [ken.userId];
    const { roomId } = await ann.api.createRoom({ roomType: "group", name, memberIds });
    await sendMany(url, ken, roomId, texts);
    await expect.poll(async () => (await ann.api.room(roomId)).lastSeq).toBe(texts.length);
    return roomId;
  };
  return { ann, ken, createRoom };
}

/** Returns the number of unread messages and mentions on the server, by room name. */
async function unreadOf({ api }: Account) {
  const { rooms } = await api.rooms({ limit: 500 });
  return Object.fromEntries(rooms.map((room) => [room.name, [room.unread, room.unreadMentions]]));
}

const selected = (page: Page, name: string) =>
  rows(page).and(page.locator("[aria-current]:focus")).getByText(name, { exact: true }).waitFor();

/** Returns a function that waits until a message is at its present position again. */
async function rememberPosition(item: Locator) {
  const topOf = async () => (await item.boundingBox())?.y ?? Number.NaN;
  const top = await topOf();
  return () => expect.poll(async () => Math.abs((await topOf()) - top)).toBeLessThan(2);
}

test("Undo restores the counts, the view, and the room that opened by itself", async () => {
  const { ann, createRoom } = await team();
  await createRoom("Next", [`@${ann.username} the gate`]);
  const long = await createRoom("Long", numbered(60).with(59, `@${ann.username} at the end`));
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  await visitor.openSignedIn(ann, "/inbox");
  await rows(page).nth(1).waitFor();
  await page.keyboard.press("j");
  const readSeq = async () => (await ann.api.room(long)).readSeq;
  await expect.poll(readSeq).toBeGreaterThan(0);
  const [before, firstSeq] = [await unreadOf(ann), await readSeq()];

  for (let round = 0; round < 2; round++) {
    await page.keyboard.press("e");
    await expect.poll(() => unreadOf(ann)).toMatchObject({ Long: [0, 0], Next: [0, 0] });
    await page.keyboard.press("z");
    await selected(page, "Long");
    await expect.poll(() => unreadOf(ann)).toEqual(before);
    await expect(message(page, "note 1.")).toBeInViewport();
    await expect(message(page, `note ${firstSeq}.`)).toBeInViewport();
    await expect.poll(() => page.title()).toContain("(2)");
  }

  await message(page, "note 6.").hover();
  await page.mouse.wheel(0, 300);
  await expect.poll(readSeq).toBeGreaterThan(firstSeq);
  expect(visitor.consoleErrors).toEqual([]);
});

/** Presses keys without a pause for timers, responses or React's scheduler, as on a busy device. */
const pressInOneTask = (page: Page, keys: string) =>
  page.evaluate(async (keys) => {
    for (const key of keys) {
      const code = `Key${key.toUpperCase()}`;
      document.body.dispatchEvent(new KeyboardEvent("keydown", { key, code, bubbles: true }));
      await Promise.resolve();
    }
  }, keys);

test("40 quick presses of Z undo as many of E", async () => {
  const { ann, ken } = await team();
  for (let n = 40; n > 0; n--) {
    const memberIds = [ken.userId];
    const { roomId } = await ann.api.createRoom({
      roomType: "group",
      name: `Room ${n}`,
      memberIds,
    });
    await ken.api.sendMessage(roomId, { clientId: randomUUID(), content: `@${ann.username} look` });
  }
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  await visitor.openSignedIn(ann, "/inbox");
  await expect.poll(() => page.title()).toContain("(40)");
  await page.keyboard.press("j");
  await expect.poll(() => unreadOf(ann)).toMatchObject({ "Room 1": [0, 0] });
  const before = await unreadOf(ann);

  for (const key of "e".repeat(40)) {
    await page.keyboard.press(key);
  }
  await page.getByText("Nothing unread").waitFor();
  await page.keyboard.press("z");
  await selected(page, "Room 40");
  // In one task, Z precedes the browser's return to the list, which E has started.
  const returned = await page.evaluateHandle(() => ({
    done: new Promise<void>((resolve) => addEventListener("popstate", () => resolve())),
  }));
  await pressInOneTask(page, "ez");
  await returned.evaluate(({ done }) => done);
  await selected(page, "Room 40");
  for (const key of "z".repeat(39)) {
    await page.keyboard.press(key);
  }
  await selected(page, "Room 1");
  await expect.poll(() => unreadOf(ann)).toEqual(before);
  await expect.poll(() => page.title()).toContain("(39)");

  await pressInOneTask(page, "e".repeat(40));
  await page.getByText("Nothing unread").waitFor();
  await pressInOneTask(page, "z".repeat(40));
  await selected(page, "Room 1");
  await expect.poll(() => unreadOf(ann)).toEqual(before);
  await expect.poll(() => page.title()).toContain("(39)");
  expect(visitor.consoleErrors).toEqual([]);
});

test("Undo in Later restores an entry that the server has already removed", async () => {
  const { ann, createRoom } = await team();
  const roomId = await createRoom("Notes", numbered(3));
  const remindedAt = "2026-01-15T12:00:00.000Z";
  for (const { messageId, seq } of (await ann.api.messages(roomId)).messages) {
    await ann.api.restoreSavedMessage({ messageId, position: 0, ...(seq === 2 && { remindedAt }) });
  }
  const saved = async () => (await ann.api.savedMessages()).messages;
  const before = await saved();
  expect(before[1]).toMatchObject({ seq: 2, remindedAt });
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  await visitor.openSignedIn(ann, "/later");
  await expect(rows(page)).toHaveCount(3);

  await page.keyboard.type("jje");
  await expect.poll(saved).toHaveLength(2);
  await page.keyboard.press("z");
  await expect.poll(saved).toEqual(before);
  await expect(rows(page).nth(1)).toContainText("note 2.");
  expect(visitor.consoleErrors).toEqual([]);
});

test("a room and a thread reopen where the user left them", async () => {
  const { ann, ken, createRoom } = await team();
  const others = ["A", "B", "C", "D", "E"].map((letter) => `Room ${letter}`);
  for (const name of others) {
    await createRoom(name, [`in ${name}`]);
  }
  const long = await createRoom("Long", numbered(60));
  await ann.api.markRead(long, 60);
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  const open = async (name: string) => {
    await sidebar(page).getByRole("link", { name }).click();
    await message(page, name === "Long" ? "note" : `in ${name}`)
      .first()
      .waitFor();
  };
  await visitor.openSignedIn(ann, `/r/${long}`);
  await page.locator("[role=log][aria-busy=false]").evaluate((log) => log.scrollBy(0, -500));
  await jump(page).waitFor();
  const expectPosition = await rememberPosition(message(page, "note 35."));

  await open("Room A");
  await ken.api.sendMessage(long, { clientId: randomUUID(), content: "meanwhile" });
  await page.keyboard.press("Control+k");
  await switcher(page).getByRole("link", { name: "Long" }).click();
  await expectPosition();
  // These replace the room's pane.
  for (const name of [...others, "Long"]) {
    await open(name);
  }
  await expectPosition();
  expect(await ann.api.room(long)).toMatchObject({ unread: 1 });

  for (let n = 1; n <= 30; n++) {
    await ken.api.sendMessage(long, {
      clientId: randomUUID(),
      content: `reply ${n}.`,
      threadSeq: 35,
    });
  }
  const thread = page.getByRole("complementary", { name: "Thread" });
  const openThread = () => page.getByRole("link", { name: "30 replies" }).click();
  await openThread();
  await thread.getByText("reply 30.").waitFor();
  await thread.getByRole("log").evaluate((log) => log.scrollBy(0, -300));
  await thread.getByRole("button", { name: "latest" }).waitFor();
  const expectReply = await rememberPosition(thread.getByText("reply 15."));
  await page.goBack();
  await thread.waitFor({ state: "detached" });
  await openThread();
  await expectReply();
  expect(visitor.consoleErrors).toEqual([]);
});

test("on a phone, Back returns to the search, and the offline banner covers nothing", async () => {
  const { ann, createRoom } = await team();
  await createRoom("Garden", ["the gate"]);
  const viewport = { width: 360, height: 740 };
  const visitor = await Visitor.open(url, { ...NEW_CONTEXT, viewport, locale: "ja-JP" });
  const { page } = visitor;
  await visitor.openSignedIn(ann, "/search");
  const field = page.getByRole("searchbox");
  await field.fill("Gard");
  await page.getByRole("main").getByRole("link", { name: "Garden" }).first().click();
  await message(page, "the gate").waitFor();
  await page.goBack();
  await expect(field).toHaveValue("Gard");

  await page.goto("/inbox");
  await page.getByRole("radio").first().waitFor();
  await page.context().setOffline(true);
  const banner = await page
    .getByTestId("connection")
    .locator("..")
    .evaluate((row) => row.clientHeight);
  expect((await page.getByRole("main").boundingBox())?.y).toBeGreaterThanOrEqual(banner);
});
