import { randomUUID } from "node:crypto";
import type { Page } from "@playwright/test";
import { type Account, account, sendMany } from "../src/accounts.js";
import { violations } from "../src/axe.js";
import {
  connectNow,
  message,
  NEW_CONTEXT,
  sidebar,
  Visitor,
  WITH_SERVICE_WORKER,
} from "../src/browser.js";
import { openRow } from "../src/inbox.js";
import { sharedServer } from "../src/shared-server.js";
import { eventually, expect, test } from "../src/test.js";
import { Reader } from "./model/reader.js";
import { Random, World } from "./model/world.js";

const url = sharedServer.url;
const PHONE = { viewport: { width: 390, height: 780 } };
let ken: Account;

test.beforeAll(async () => {
  ken = await account(url, "Ken");
});

/** A new user in a group with Ken. */
async function setUp() {
  const ann = await account(url, "Ann");
  const memberIds = [ann.userId];
  const { roomId } = await ken.api.createRoom({ roomType: "group", name: "Garden", memberIds });
  const send = (content: string, placement = {}) =>
    ken.api.sendMessage(roomId, { clientId: randomUUID(), content, ...placement });
  const expectRoom = (state: Record<string, unknown>) =>
    expect.poll(() => ann.api.room(roomId)).toMatchObject(state);
  return { ann, roomId, send, expectRoom };
}

const badge = (page: Page) => sidebar(page).getByRole("link", { name: "Ken mentioned you" });

test("reading and writing in a thread on a phone leaves the room unread", async () => {
  const { ann, roomId, send, expectRoom } = await setUp();
  await send("first");
  await send(`@${ann.username} in the room`);
  await expectRoom({ lastSeq: 2 });
  await send(`@${ann.username} in the thread`, { threadSeq: 1 });
  await expectRoom({ unread: 2, unreadMentions: 2 });
  const visitor = await Visitor.open(url, PHONE);
  const { page } = visitor;
  await visitor.openSignedIn(ann, "/foryou");

  await openRow(page, "in the thread");
  await expectRoom({ mentions: [{ seq: 2 }] });
  const reply = page.getByRole("complementary", { name: "Thread" }).getByRole("textbox");
  await reply.fill("my reply");
  await reply.press("Control+Enter");
  await expectRoom({ lastSeq: 4 });
  await send(`@${ann.username} once more`, { threadSeq: 1 });
  await expectRoom({ lastSeq: 5, unreadThreads: 0, mentions: [{ seq: 2 }] });
  expect(await ann.api.room(roomId)).toMatchObject({ readSeq: 0, unread: 2 });

  await page.getByRole("button", { name: "Back to the conversation" }).click();
  await openRow(page, "in the room");
  await expectRoom({ unread: 0, unreadMentions: 0 });
});

test("a mention stays until it is on screen, and the sidebar leads to it", async () => {
  const { ann, roomId, send, expectRoom } = await setUp();
  const filler = Array.from({ length: 60 }, (_, i) => `filler ${i}`);
  await sendMany(url, ken, roomId, [`@${ann.username} far up`, ...filler]);
  await expectRoom({ lastSeq: 61 });
  await send(`@${ann.username} in a thread`, { threadSeq: 61 });
  await expectRoom({ lastSeq: 62 });
  await ann.api.markRead(roomId, 62);
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  await visitor.openSignedIn(ann, `/r/${roomId}`);
  await message(page, "filler 59").waitFor();
  await send(`@${ann.username} at the end`);
  await expectRoom({ readSeq: 63, mentions: [{ seq: 62 }, { seq: 1 }] });
  await expect.poll(() => page.title()).toMatch(/^\(2\)/);

  await badge(page).and(page.locator("[href$='/1']")).click();
  await expectRoom({ mentions: [{ seq: 62 }] });
  await badge(page).and(page.locator("[href$='/thread/61/62']")).click();
  await expectRoom({ unreadMentions: 0 });
  await expect.poll(() => page.title()).not.toMatch(/^\(/);

  await send(`@${ann.username} in another thread`, { threadSeq: 2 });
  await sidebar(page).getByRole("link", { name: "Inbox 1 new for you" }).click();
  await page.getByRole("button", { name: "Mark all as read" }).click();
  await expectRoom({ lastSeq: 64, unreadMentions: 0 });
  await badge(page).waitFor({ state: "detached" });
  expect(visitor.consoleErrors).toEqual([]);
});

test("a jump past the unread line reads nothing until the user returns to it", async () => {
  const { ann, roomId, expectRoom } = await setUp();
  const texts = Array.from({ length: 200 }, (_, i) => `note ${i + 1}.`);
  await sendMany(url, ken, roomId, texts.with(189, `@${ann.username} look`));
  await expectRoom({ unread: 200, unreadMentions: 1 });
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  await visitor.openSignedIn(ann, `/r/${roomId}/190`);
  await expectRoom({ unread: 200, unreadMentions: 0 });

  await page.getByRole("button", { name: "200 unread messages" }).click();
  await expect.poll(async () => (await ann.api.room(roomId)).readSeq).toBeGreaterThan(0);
  await page.getByRole("log").getByRole("button", { name: "Jump to date" }).first().click();
  await page.getByLabel("Date", { exact: true }).fill("2999-01-01");
  expect(await violations(page, "jump to date")).toEqual([]);
  await page.keyboard.press("Enter");
  await message(page, "note 200.").waitFor();
  await page.getByRole("button", { name: /^1\d\d unread messages/ }).waitFor();
  await page.getByRole("main").getByRole("button", { name: "Mark as read" }).click();
  await expectRoom({ unread: 0 });
});

test("nothing is read behind a modal dialog", async () => {
  const { ann, roomId, send, expectRoom } = await setUp();
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  await visitor.openSignedIn(ann, `/r/${roomId}`);
  await sidebar(page).getByRole("link", { name: "Garden" }).waitFor();
  await send("first");
  await expectRoom({ readSeq: 1 });
  await sidebar(page).getByRole("button", { name: "Message someone" }).last().click();
  await page.getByRole("dialog").locator("input").waitFor();

  await send(`@${ann.username} behind the dialog`);
  await page.locator("[role=log] [data-seq='2']").waitFor();
  await page.evaluate(async () => {
    for (let frame = 0; frame < 5; frame++) {
      await new Promise(requestAnimationFrame);
    }
  });
  await expect.poll(() => page.title()).toMatch(/^\(1\)/);
  expect(await ann.api.room(roomId)).toMatchObject({ unread: 1, unreadMentions: 1 });

  await page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
  await expectRoom({ unread: 0, unreadMentions: 0 });
});

async function startReading(options = {}, threadSeq?: number) {
  const { ann, roomId, expectRoom } = await setUp();
  await sendMany(url, ann, roomId, ["first"]);
  await expectRoom({ lastSeq: 1 });
  const visitor = await Visitor.open(url, { ...NEW_CONTEXT, ...options });
  const reader = new Reader(visitor.page, { reader: ann, sender: ken, roomId, threadSeq });
  await reader.watch();
  await visitor.openSignedIn(ann, `/r/${roomId}${threadSeq ? `/thread/${threadSeq}` : ""}`);
  await reader.expectReading(await reader.receive(1));
  return { reader, page: visitor.page };
}

for (const [seed, name, options, threadSeq] of [
  [1, "a room", {}, undefined],
  [2, "a thread on a phone", PHONE, 1],
] as const) {
  test(`read means seen: seed ${seed}, ${name}`, async () => {
    const { reader, page } = await startReading(options, threadSeq);
    await reader.expectReading(await reader.miss(60));
    await page.getByTestId("new-line").waitFor();
    await reader.catchUp();
    await reader.expectReading(await reader.miss(60, true));
    await reader.catchUp();

    const random = new Random(seed);
    const actions = [
      () => reader.receive(2),
      () => reader.receive(40),
      () => reader.miss(40),
      () => reader.scroll(0.8),
      () => reader.scroll(3),
      () => reader.scroll(-1),
      () => page.reload().then(() => page.locator("[role=log] article").last().waitFor()),
      async () => {
        await reader.setAway(true);
        await reader.receive(40);
        await reader.setAway(false);
      },
    ];
    while (actions.length > 0) {
      await actions.splice(random.next() * actions.length, 1)[0]?.();
      await reader.expectReadMeansSeen();
    }
    await reader.reported();
    await reader.expectReadMeansSeen();
  });
}

test("read means seen in a room that was opened offline, and after a gap", async () => {
  const { reader, page } = await startReading();
  await sidebar(page).getByRole("link", { name: "Inbox" }).click();
  await page.getByText("Nothing unread").waitFor();
  await reader.disconnect();
  await sidebar(page).getByRole("link", { name: "Garden" }).click();
  await page.locator("[role=log][aria-busy=false] article").last().hover();
  await reader.expectReading(await reader.miss(130));
  await page.getByTestId("new-line").waitFor();

  await reader.catchUp();
  await reader.expectReading(await reader.miss(520, true));
});

/** The title, the sidebar's links and the open list. The order of rooms and threads is frozen while the user looks. */
async function visibleState(page: Page) {
  const links = await sidebar(page).locator("a, button:has(bdi)").allTextContents();
  const items = await page.getByRole("main").getByRole("listitem").allTextContents();
  const keepsOrder = /inbox(\/threads)?$/.test(page.url());
  return {
    title: await page.title(),
    links: links.toSorted(),
    items: keepsOrder ? items.toSorted() : items,
  };
}

for (const [seed, path, tab] of [
  [3, "/foryou", /^Mentions/],
  [4, "/foryou", /^Threads/],
  [5, "/later", undefined],
] as const) {
  test(`an open page looks like a fresh page: seed ${seed}, ${path}`, async () => {
    const ann = await account(url, "Ann");
    const world = await World.create(url, seed, ann);
    // The inbox renders only the rows in view.
    const viewport = { width: 1280, height: 5000 };
    const [visitor, other] = await Promise.all([
      Visitor.open(url, { ...WITH_SERVICE_WORKER, viewport }),
      Visitor.open(url, { viewport }),
    ]);
    const choose = (page: Page) => tab && page.getByRole("main").getByText(tab).first().click();
    const { page } = visitor;
    await Promise.all([visitor.openSignedIn(ann, path), other.storeSession(ann)]);
    await choose(page);

    for (const isOffline of [false, true]) {
      await page.context().setOffline(isOffline);
      for (let step = 0; step < 25; step++) {
        await world.step();
      }
      await page.context().setOffline(false);
      await connectNow(page);
      await other.page.goto(path);
      await choose(other.page);
      await eventually(async () => {
        const fresh = await visibleState(other.page);
        expect(fresh.links.join()).toContain((await ann.api.me()).displayName);
        expect(await visibleState(page), `seed ${seed}:\n${world.log.join("\n")}\n`).toEqual(fresh);
      });
    }
  });
}
