/** Runs the TypeScript client's calls for groups and moderation against a server, without a browser. */

import { randomUUID } from "node:crypto";
import { expect, inject, test } from "vitest";
import { account, registeredInBrowser } from "../src/accounts.js";

const url = inject("url");
const ann = await registeredInBrowser(url, inject("admin"));

async function roomWithNewMember() {
  const bob = await account(url, "Bob");
  const { roomId } = await ann.api.createRoom({ roomType: "group", memberIds: [bob.userId] });
  return { bob, roomId };
}

test("the client manages and mentions user groups", async () => {
  const { bob, roomId } = await roomWithNewMember();
  const { groups } = ann.api.admin;
  const { groupId } = await groups.create({ handle: "art", name: "Design" });
  await groups.addMember(groupId, bob.userId);
  await groups.update(groupId, { handle: "design", roomIds: [roomId] });
  await ann.api.sendMessage(roomId, { clientId: randomUUID(), content: "@design" });

  expect((await groups.list({ query: "desig" })).groups).toMatchObject([{ roomIds: [roomId] }]);
  expect(await bob.api.groups.mine()).toMatchObject([{ groupId }]);
  expect((await bob.api.groups.members(groupId)).users).toMatchObject([{ userId: bob.userId }]);
  expect((await bob.api.changes.message(roomId, 1)).groupMentions).toEqual([
    { from: 0, to: 7, groupId },
  ]);

  await groups.removeMember(groupId, bob.userId);
  expect((await groups.members(groupId)).users).toEqual([]);
  await groups.delete(groupId);
  expect((await bob.api.groups.list()).groups.map((group) => group.groupId)).not.toContain(groupId);
});

test("the client reports a message, deletes it and bans its author", async () => {
  const { bob, roomId } = await roomWithNewMember();
  const { moderation, admin } = ann.api;
  await bob.api.sendMessage(roomId, { clientId: randomUUID(), content: "Buy now" });

  const { reportId } = await moderation.report(roomId, 1, "Spam");
  await admin.reports.deleteMessage(reportId);
  await admin.reports.setState(reportId, "closed");
  await moderation.ban(roomId, bob.userId);

  expect((await admin.reports.list({ state: "closed" })).reports).toContainEqual(
    expect.objectContaining({ reportId, content: "Buy now" }),
  );
  expect((await ann.api.changes.message(roomId, 1)).messageType).toBe("deleted");
  expect(await moderation.bans(roomId)).toEqual([{ userId: bob.userId }]);
  await moderation.unban(roomId, bob.userId);
  expect(await moderation.bans(roomId)).toEqual([]);
});

test("the client reports that LDAP is not configured", async () => {
  const { ldap } = ann.api.admin;

  expect(await ldap.status()).toMatchObject({ configured: false });
  await expect(ldap.test()).rejects.toMatchObject({ code: "not_configured" });
  await expect(ldap.sync({ dryRun: true })).rejects.toMatchObject({ code: "not_configured" });
});
