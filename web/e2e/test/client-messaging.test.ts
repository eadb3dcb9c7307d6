/** Runs the TypeScript client's polls, forwards, scheduled messages and sidebar against a server, without a browser. */

import { randomUUID } from "node:crypto";
import { KodamaClient, TokenSession } from "@kodama/client";
import { account } from "../src/accounts.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, onTestFinished, test } from "../src/test.js";

/** Returns a room of two users, and Bob's connected client. */
async function connectedRoom() {
  const baseUrl = sharedServer.url;
  const [ann, bob] = await Promise.all([account(baseUrl, "Ann"), account(baseUrl, "Bob")]);
  const { roomId } = await ann.api.createRoom({ roomType: "group", memberIds: [bob.userId] });
  const client = new KodamaClient({
    session: await TokenSession.open({ baseUrl, token: async () => bob.token }),
    features: ["sidebar"],
  });
  onTestFinished(() => client.close());
  await new Promise((resolve) => {
    client.on("welcome", resolve);
    client.start();
  });
  return { ann, client, api: client.api, roomId };
}

test("a timeline keeps the user's vote and confirmation when others change the message", async () => {
  const { ann, client, api, roomId } = await connectedRoom();
  const poll = { options: ["Sat", "Sun"], anonymous: true };
  await ann.api.sendMessage(roomId, {
    clientId: randomUUID(),
    content: "When?",
    poll,
    confirm: true,
  });
  const timeline = client.timeline(roomId);
  const shown = () => timeline.get().messages[0];
  await expect.poll(shown).toBeDefined();

  await api.changes.vote(roomId, 1, [1]);
  await api.changes.confirm(roomId, 1);
  await expect.poll(shown).toMatchObject({ rev: 2 });
  await ann.api.changes.vote(roomId, 1, [0]);
  await expect.poll(shown).toMatchObject({
    rev: 3,
    poll: { options: [{ mine: false }, { mine: true }] },
    confirmations: { mine: true },
  });

  await api.changes.vote(roomId, 1, []);
  await api.changes.unconfirm(roomId, 1);
  await expect.poll(shown).toEqual(await api.changes.message(roomId, 1));
  expect((await api.changes.readers(roomId, 1, { state: "unconfirmed" })).count).toBe(1);
});

test("the client forwards a message now and later, and sets a reminder", async () => {
  const { client, api, roomId } = await connectedRoom();
  const forward = { roomId, seq: 1 };
  client.send(roomId, "Plans");
  await client.acked(client.send(roomId, "", { forward }).clientId);
  const { forwarded, messageId } = await api.changes.message(roomId, 2);
  expect(forwarded?.content).toBe("Plans");

  const sendAt = new Date(Date.now() + 86_400_000).toISOString();
  const { scheduledId } = await api.scheduled.create({
    roomId,
    clientId: randomUUID(),
    content: "",
    forward,
    sendAt,
  });
  await api.scheduled.update(scheduledId, { content: "Again" });
  expect((await api.scheduled.list()).scheduled).toMatchObject([
    { content: "Again", forward, sendAt },
  ]);
  await api.scheduled.cancel(scheduledId);
  expect((await api.scheduled.list()).scheduled).toEqual([]);

  await api.setReminder(messageId, sendAt);
  expect((await api.savedMessages()).messages).toMatchObject([{ remindAt: sendAt }]);
});

test("the client reports a change of the sidebar", async () => {
  const { client, api, roomId } = await connectedRoom();
  const event = new Promise((resolve) => client.on("sidebar", resolve));
  const sections = [{ name: "Work", roomIds: [roomId], collapsed: true }];
  await api.setSidebar({ rev: 0, sections, favorites: [] });

  expect(await event).toEqual({ rev: 1 });
  expect(await api.sidebar()).toEqual({ rev: 1, sections, favorites: [] });
});
