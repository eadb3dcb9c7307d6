import { randomUUID } from "node:crypto";
import { account, direct } from "../src/accounts.js";
import { delivery, message, sendMessage, sidebar, Visitor } from "../src/browser.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;

test("a room that is not shown gets no receipts, and is current when it is opened again", async () => {
  const ann = await account(url, "Ann");
  const ken = await account(url, "Ken");
  const { roomId: first } = await direct(ann, ken);
  const { roomId: second } = await ann.api.createRoom({
    roomType: "group",
    name: "Garden",
    memberIds: [ken.userId],
  });
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  const focused: string[][] = [];
  const receipts: string[] = [];
  const pinRequests: string[] = [];
  page.on("websocket", (socket) => {
    socket.on("framesent", ({ payload }) => {
      const frame = JSON.parse(String(payload));
      if (frame.type === "focus") {
        focused.push(frame.room_ids);
      }
    });
    socket.on("framereceived", ({ payload }) => {
      for (const line of String(payload).trim().split("\n")) {
        const frame = JSON.parse(line);
        if (frame.type === "read" && frame.user_id === ken.userId) {
          receipts.push(frame.room_id);
        }
      }
    });
  });
  page.on("request", (request) => {
    if (new RegExp(`/rooms/${first}/.*pins`).test(request.url())) {
      pinRequests.push(request.url());
    }
  });
  await visitor.openSignedIn(ann, `/r/${first}`);
  await sendMessage(page, "Lunch at noon?");
  await delivery(page, "Lunch at noon?", "acked").waitFor();
  await expect.poll(() => pinRequests).toHaveLength(1);

  // The ack proves that the server has the new focus, which was sent before the message.
  await sidebar(page).getByRole("link", { name: "Garden" }).click();
  await page.getByRole("heading", { name: "Garden" }).first().waitFor();
  await sendMessage(page, "The roses are out");
  await delivery(page, "The roses are out", "acked").waitFor();
  await expect.poll(async () => (await ken.api.room(second)).lastSeq).toBe(1);
  await ken.api.markRead(first, 1);
  await ken.api.changes.pin(first, 1);
  await ken.api.markRead(second, 1);
  await ken.api.sendMessage(second, { clientId: randomUUID(), content: "Lovely" });
  await message(page, "Lovely").waitFor();
  await expect.poll(() => [...new Set(receipts)]).toEqual([second]);

  await sidebar(page).locator(`a[href$="/r/${first}"]`).click();
  await delivery(page, "Lunch at noon?", "read").waitFor();
  await page.getByRole("button", { name: /Lunch at noon\?.*1\/1/ }).waitFor();
  expect(focused).toEqual([[first], [second], [first]]);
  expect(pinRequests).toHaveLength(1);
});
