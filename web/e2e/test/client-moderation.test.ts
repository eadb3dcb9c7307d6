/** Runs the TypeScript client's calls for guests, groups and moderation against a server, without a browser. */

import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { KodamaClient, TokenSession } from "@kodama/client";
import { type Account, account, direct } from "../src/accounts.js";
import { API_KEY, KodamaServer } from "../src/server.js";
import { expect, onTestFinished, test } from "../src/test.js";

let server: KodamaServer;
let ann: Account;

test.beforeAll(async () => {
  server = await KodamaServer.start();
  ann = await account(server.url, "Ann"); // The first user is the administrator.
});
test.afterAll(async () => {
  await server?.close();
});

const sessionOf = (token: string) =>
  TokenSession.open({ baseUrl: server.url, token: async () => token });

async function roomWithNewMember() {
  const bob = await account(server.url, "Bob");
  const { roomId } = await ann.api.createRoom({
    roomType: "group",
    name: "Team",
    memberIds: [bob.userId],
  });
  return { bob, roomId };
}

test("the customer of the embedding example cannot find another customer", async () => {
  const shop = spawn(
    process.execPath,
    [join(import.meta.dirname, "../../../examples/embed/backend.mjs")],
    {
      env: { KODAMA_URL: server.url, KODAMA_KEY: API_KEY, PORT: "0" },
      stdio: ["ignore", "pipe", "inherit"],
    },
  );
  onTestFinished(() => void shop.kill());
  const [url] = await once(createInterface({ input: shop.stdout }), "line");
  const signIn = async (name: string) =>
    (await sessionOf(await (await fetch(`${url}/${name}/chat-token`)).text())).api;
  const [seller, customer] = [await signIn("seller"), await signIn("customer")];
  const created = await ann.api.admin.createUsers([{ username: "customer-2", guest: true }]);
  const memberIds = created.map((user) => user.userId);
  await seller.createRoom({ roomType: "channel", name: "Order 4712", memberIds });

  expect(await seller.findUsers("customer-2")).toMatchObject([{ guest: true }]);
  expect((await customer.findUsers("")).map((user) => user.username).sort()).toEqual([
    "customer",
    "seller",
  ]);
  expect(await customer.users(memberIds)).toEqual([]);
  expect(await customer.channels()).toEqual([]);
  await expect(customer.createRoom({ roomType: "direct", memberIds })).rejects.toMatchObject({
    status: 422,
  });
});

test("the client manages and mentions user groups", async () => {
  const { bob, roomId } = await roomWithNewMember();
  const { groups } = ann.api.admin;
  const { groupId } = await groups.create({ handle: "art", name: "Design" });
  await groups.addMember(groupId, bob.userId);
  await groups.update(groupId, { handle: "design", roomIds: [roomId] });
  await ann.api.sendMessage(roomId, { clientId: randomUUID(), content: "@design" });

  expect((await groups.list({ query: "des" })).groups).toMatchObject([{ roomIds: [roomId] }]);
  expect(await bob.api.groups.mine()).toMatchObject([{ groupId }]);
  expect((await bob.api.groups.members(groupId)).users).toMatchObject([{ userId: bob.userId }]);
  expect((await bob.api.changes.message(roomId, 1)).groupMentions).toEqual([
    { from: 0, to: 7, groupId },
  ]);

  await groups.removeMember(groupId, bob.userId);
  expect((await groups.members(groupId)).users).toEqual([]);
  await groups.delete(groupId);
  expect((await bob.api.groups.list()).groups).toEqual([]);
});

test("the client reports a message, deletes it and bans its author", async () => {
  const { bob, roomId } = await roomWithNewMember();
  const { moderation, admin } = ann.api;
  await bob.api.sendMessage(roomId, { clientId: randomUUID(), content: "Buy now" });

  const { reportId } = await moderation.report(roomId, 1, "Spam");
  await admin.reports.deleteMessage(reportId);
  await admin.reports.setState(reportId, "closed");
  await moderation.ban(roomId, bob.userId);

  expect((await admin.reports.list({ state: "closed" })).reports).toMatchObject([
    { reportId, content: "Buy now" },
  ]);
  expect((await ann.api.changes.message(roomId, 1)).messageType).toBe("deleted");
  expect(await moderation.bans(roomId)).toEqual([{ userId: bob.userId }]);
  await moderation.unban(roomId, bob.userId);
  expect(await moderation.bans(roomId)).toEqual([]);
});

test("the outbox reports slow mode, blocked words and blocks, and keeps sending", async () => {
  const { bob, roomId } = await roomWithNewMember();
  const directId = (await direct(ann, bob)).roomId;
  await ann.api.updateRoom(roomId, { slowModeS: 21_600 });
  await ann.api.admin.changeSettings({ blockedWords: ["casino"] });
  const client = new KodamaClient({
    session: await sessionOf(bob.token),
  });
  onTestFinished(() => client.close());
  client.start();
  const send = (room: string, text: string) => client.acked(client.send(room, text).clientId);

  await send(roomId, "first");
  await expect(send(roomId, "second")).rejects.toMatchObject({
    code: "not_allowed",
    retryAfterMs: expect.any(Number),
  });
  await expect(send(directId, "Casino")).rejects.toMatchObject({
    code: "bad_request",
    reason: "blocked_word",
  });
  await ann.api.moderation.block(bob.userId);
  expect(await ann.api.moderation.blockedUsers()).toMatchObject([{ userId: bob.userId }]);
  await expect(send(directId, "hello")).rejects.toMatchObject({
    code: "not_allowed",
    reason: "blocked",
    retryAfterMs: undefined,
  });
  await ann.api.moderation.unblock(bob.userId);
  await expect(send(directId, "hello again")).resolves.toBeUndefined();
});

test("the client reports that LDAP is not configured", async () => {
  const { ldap } = ann.api.admin;

  expect(await ldap.status()).toMatchObject({ configured: false });
  await expect(ldap.test()).rejects.toMatchObject({ code: "not_configured" });
  await expect(ldap.sync({ dryRun: true })).rejects.toMatchObject({ code: "not_configured" });
});
