import { randomUUID } from "node:crypto";
import { marketplace } from "../../../server/src/test/resources/releases/5/programs/marketplace.js";
import { account, direct, registeredInBrowser } from "../src/accounts.js";
import { releasedClient } from "../src/released-client.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

test("runs a client program written for release 5", async () => {
  const admin = await registeredInBrowser(sharedServer.url, sharedServer.admin);

  const data = await marketplace(admin.api, WebSocket, randomUUID().slice(0, 8));

  expect(data).toEqual([{ price_cents: 4200 }]);
});

test("shows tasks, approvals and notes as ordinary messages in the client of 0.5.0", async () => {
  const released = await releasedClient("867253e1");
  if (!released) {
    return test.skip(true, "The Git history has no release 0.5.0. Run: git fetch --unshallow");
  }
  const baseUrl = sharedServer.url;
  const [ann, ken] = await Promise.all([account(baseUrl, "Ann"), account(baseUrl, "Ken")]);
  const { roomId } = await direct(ann, ken);
  const session = await released.TokenSession.open({ baseUrl, token: async () => ken.token });
  const client = new released.KodamaClient({ session });
  try {
    client.start();
    await expect.poll(() => client.connection.get().status).toBe("online");
    const timeline = client.timeline(roomId);
    const shown = () => timeline.get().messages;
    const assigneeIds = [ken.userId];
    const messages = [
      { content: "Book the room", request: { kind: "task", assigneeIds } },
      { content: "A laptop", request: { kind: "approval", assigneeIds } },
      { content: "Agenda", note: true },
    ] as const;

    for (const message of messages) {
      await ann.api.sendMessage(roomId, { clientId: randomUUID(), ...message });
    }

    await expect
      .poll(shown)
      .toMatchObject(messages.map(({ content }) => ({ content, messageType: "text" })));

    const longestNote = "a".repeat(32_768);
    await ken.api.respondToRequest(roomId, 1, { status: "done" });
    await ken.api.respondToRequest(roomId, 2, { status: "declined", content: "A laptop" });
    await ken.api.changes.edit(roomId, 3, longestNote, 0);

    const changed = [
      { content: "Book the room", messageType: "text", rev: 1 },
      { content: "A laptop", messageType: "text", rev: 2 },
      { content: longestNote, messageType: "text", rev: 3 },
    ];
    await expect.poll(shown).toMatchObject(changed);
    expect((await session.api.messages(roomId)).messages).toMatchObject(changed);
  } finally {
    client.close();
  }
});
