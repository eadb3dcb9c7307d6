import { sendMany } from "../src/accounts.js";
import { composer, countNow, jump, message, NEW_CONTEXT, textIn } from "../src/browser.js";
import { createReadRooms, instrument } from "../src/room-change.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const url = sharedServer.url;
const visit = visitors();
const WINDOW = { ...NEW_CONTEXT, viewport: { width: 1360, height: 820 } };

/** Opens the first of six rooms, one more than the app keeps mounted. */
async function openSixRooms() {
  const { reader, roomIds } = await createReadRooms(url, 6);
  const room = (index: number) => roomIds[index] ?? "";
  return { roomIds, room, ...(await instrument(await visit(reader, `/r/${room(0)}`, WINDOW))) };
}

test("a recent room opens without mounting a message, and an older one with few layouts", async () => {
  const { roomIds, room, open, idle } = await openSixRooms();
  for (const roomId of roomIds) {
    await open(roomId);
  }

  await idle();
  const recent = await open(room(4));
  await idle();
  const older = await open(room(0));
  expect(recent.mountedRows).toBe(0);
  expect(recent.commits).toBeLessThanOrEqual(2);
  expect(recent.layouts).toBeLessThanOrEqual(3);
  expect(older.mountedRows).toBeGreaterThan(0);
  // This includes the rows outside the viewport, which are rendered after the first paint, and the editor.
  expect(older.layouts).toBeLessThanOrEqual(7);
});

test("nodes and listeners do not grow over 200 room changes", { tag: "@long" }, async () => {
  const { room, open, size } = await openSixRooms();
  // Each round opens both kept and evicted rooms.
  const change = async (rounds: number) => {
    for (let round = 0; round < rounds; round++) {
      for (const index of [0, 1, 2, 1, 3, 2, 4, 3, 5, 4]) {
        await open(room(index), round === rounds - 1 ? 8 : 4);
      }
    }
    return size();
  };

  const before = await change(2);
  const after = await change(20);

  expect(after.nodes).toBeLessThanOrEqual(before.nodes);
  // Background work that is in progress has a few listeners of its own.
  await expect.poll(async () => (await size()).listeners).toBeLessThanOrEqual(before.listeners);
});

test("a hidden room reads and announces nothing, and reopens where the user left it", async () => {
  const { reader, writer, roomIds } = await createReadRooms(url, 2);
  const [kept = "", other = ""] = roomIds;
  const page = await visit(reader, `/r/${kept}`, WINDOW);
  const { open } = await instrument(page);
  const hidden = page.locator("[data-hidden-pane]");
  const unread = async () => (await reader.api.room(kept)).unread;
  await composer(page).fill("A draft");
  await open(other);

  await sendMany(url, writer, kept, ["While hidden", `@${reader.username} too`]);
  await hidden.getByText("While hidden").waitFor({ state: "attached" });
  await sendMany(url, writer, other, ["While shown"]);
  await expect.poll(async () => (await reader.api.room(other)).readSeq).toBe(61);
  expect(await reader.api.room(kept)).toMatchObject({ unread: 2, mentions: [{ seq: 62 }] });
  await expect(hidden.locator("#main, [aria-live], [data-message-input]")).toHaveCount(0);
  await hidden.locator("article").last().focus();
  expect(await countNow(hidden.locator(":focus"))).toBe(0);

  expect((await open(kept)).mountedRows).toBe(0);
  await expect(page.getByTestId("new-line")).toHaveText("2 new");
  await expect.poll(() => textIn(composer(page))).toBe("A draft");
  await expect.poll(unread).toBe(0);

  // Back and a click restore the reading position. The end reopens without the old divider.
  await page.getByRole("log").evaluate((log) => log.scrollBy(0, -900));
  await jump(page).waitFor();
  const topOfNote = async () => (await message(page, "Note 25 ").boundingBox())?.y;
  const top = await topOfNote();
  await open(other);
  await page.goBack();
  await jump(page).waitFor();
  await expect.poll(topOfNote).toBe(top);
  await open(other);
  await open(kept);
  await expect.poll(topOfNote).toBe(top);
  await jump(page).click();
  await jump(page).waitFor({ state: "detached" });
  await open(other);
  await open(kept);
  await message(page, "While hidden").waitFor();
  expect(await countNow(jump(page))).toBe(0);
  expect(await countNow(page.getByTestId("new-line"))).toBe(0);

  await writer.api.removeMember(other, reader.userId);
  await hidden.waitFor({ state: "detached" });
});
