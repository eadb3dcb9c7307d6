import { member, message, OTHER, room, SELF } from "@kodama/chat/testing";
import type { MentionStatus, Message, Room } from "@kodama/client";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { FakeServer } from "../../test/fake-server";

const ALL = { mentions: [{ from: 0, to: 4 }] };
const HERE = { groupMentions: [{ from: 0, to: 5, here: true }] } as const;
const GROUP = { groupMentions: [{ from: 0, to: 4, groupId: "7" }] };
const EDITED = { editedAt: "2026-01-16T00:00:00.000Z" };
const DELETED = { messageType: "deleted" } as const;
const REFETCH = ["/mentions?limit=50", "/rooms/r1"];

let server: FakeServer;
let rev: number;

beforeEach(() => {
  server = new FakeServer();
  rev = 0;
});

afterEach(() => vi.useRealTimers());

function connect(change: Partial<Room> = {}): Promise<unknown> {
  server.rooms = [room({ lastSeq: 1, readSeq: 1, lastRev: 0, membersCount: 5_000, ...change })];
  return server.connect();
}

function announce(seq: number, status: MentionStatus["status"]): void {
  server.send({ type: "mention", roomId: "r1", seq, userId: OTHER, status });
}

function post(seq: number, fields: Partial<Message>): void {
  server.send({ type: "message", ...message(seq, fields) });
}

function change(seq: number, fields: Partial<Message>): void {
  const messages = [message(seq, { ...fields, rev: ++rev })];
  server.send({ type: "changes", roomId: "r1", afterRev: rev - 1, rev, messages });
}

/** Returns what the page shows, after checking that it sent no request. */
async function shown() {
  expect(await server.settle()).toEqual([]);
  const {
    unread,
    mentions = [],
    unreadMentions = 0,
  } = server.chat.store.getState().rooms.get("r1") ?? {};
  expect(unreadMentions).toBe(mentions.length);
  const listed = server.chat.mentions.list.items.map(({ seq }) => seq);
  return { unread, mentions: mentions.map(({ seq }) => seq), listed };
}

describe("a mention of many users causes no request", () => {
  it("for @all in a muted room, its reactions and its deletion", async () => {
    await connect({ notificationSettings: { level: "none" } });
    post(2, ALL);
    post(3, { ...ALL, threadSeq: 1 });
    post(4, { ...ALL, userId: SELF });
    post(5, { content: "@all, which the server has refused" });
    change(2, { ...ALL, pinnedAt: EDITED.editedAt });
    expect(await shown()).toEqual({ unread: 2, mentions: [3, 2], listed: [3, 2] });
    expect(server.chat.store.getState().rooms.get("r1")?.mentions?.[0]?.threadSeq).toBe(1);

    change(2, DELETED);
    change(2, DELETED);
    change(3, { ...DELETED, threadSeq: 1 });
    expect(await shown()).toEqual({ unread: 1, mentions: [], listed: [] });
  });

  it("for @here and groups, whoever they mention", async () => {
    await connect();
    announce(2, "unread");
    post(2, HERE);
    announce(3, "none");
    post(3, GROUP);
    announce(4, "unread");
    post(4, { ...GROUP, ...ALL });
    expect(await shown()).toEqual({ unread: 3, mentions: [4, 2], listed: [4, 2] });

    change(3, DELETED);
    expect(await shown()).toEqual({ unread: 2, mentions: [4, 2], listed: [4, 2] });
  });

  it("for edits that add, keep and remove it", async () => {
    await connect();
    post(2, {});
    post(3, ALL);
    announce(2, "unread");
    change(2, { ...ALL, ...EDITED });
    announce(3, "read");
    change(3, { ...ALL, ...EDITED, content: "corrected" });
    change(3, { ...ALL, ...EDITED, content: "corrected", pinnedAt: EDITED.editedAt });
    expect(await shown()).toEqual({ unread: 2, mentions: [2], listed: [3, 2] });
    expect(server.chat.mentions.list.items[0]?.content).toBe("corrected");

    change(2, EDITED);
    announce(3, "none");
    change(3, { ...GROUP, ...EDITED });
    expect(await shown()).toEqual({ unread: 2, mentions: [], listed: [] });
  });

  it("for the name of an unknown author", async () => {
    await connect();
    server.send({ type: "people", users: [member("7")] });
    server.send({ type: "mention", roomId: "r1", seq: 1, userId: "7", status: "unread" });
    change(1, { ...ALL, ...EDITED, userId: "7" });
    server.chat.users.request("7");
    expect(await shown()).toMatchObject({ mentions: [1] });
  });

  it("from a blocked author", async () => {
    server.bodies["blocks"] = { users: [member(OTHER)] };
    await connect();
    post(2, ALL);
    announce(2, "none");
    change(2, { ...ALL, ...EDITED });
    expect(await shown()).toMatchObject({ mentions: [], listed: [] });
  });

  it("for a deletion that the room's last response already reflects", async () => {
    server.bodies["mentions"] = { messages: [message(1, ALL)] };
    await connect({ lastSeq: 2, readSeq: 0, unread: 1, lastRev: 1 });
    change(1, DELETED);
    expect(await shown()).toEqual({ unread: 1, mentions: [], listed: [] });
  });

  it("for an edit of a message beyond the loaded page of the list", async () => {
    server.bodies["mentions"] = { messages: [message(2, ALL)], nextCursor: "more" };
    await connect({ lastSeq: 2, readSeq: 2 });
    announce(1, "unread");
    change(1, { ...ALL, ...EDITED });
    expect(await shown()).toEqual({ unread: 0, mentions: [1], listed: [2] });
  });
});

describe("the page fetches its mentions", () => {
  it("for an edit that it receives after a gap in the changes", async () => {
    await connect();
    rev = 5;
    change(1, { ...HERE, ...EDITED });
    expect(await server.settle()).toEqual(REFETCH);
  });

  it("if another device reads one between its frame and its change", async () => {
    await connect();
    announce(1, "unread");
    server.send({ type: "state", changed: "mentions", roomId: "r1" });
    await server.settle();
    change(1, { ...ALL, ...EDITED });
    expect(await server.settle()).toEqual(["/rooms/r1"]);
    expect((await shown()).mentions).toEqual([]);
  });

  it("if one leaves a full list of unread mentions", async () => {
    const mentions = Array.from({ length: 100 }, (_, i) => ({ seq: 200 - i, userId: OTHER }));
    await connect({ lastSeq: 200, mentions, unreadMentions: 100 });
    post(201, ALL);
    expect((await shown()).mentions).toHaveLength(100);
    server.rooms = [room({ lastSeq: 201 })];
    change(201, DELETED);
    expect(await server.settle()).toEqual(["/rooms/r1"]);
  });
});

describe("profiles", () => {
  const nameOf = (userId: string) => server.chat.store.getState().users.get(userId)?.displayName;

  it("are watched once cached, and fetched if the server has forgotten their changes", async () => {
    const watch = vi.spyOn(server.chat.client, "watchProfiles");
    await connect();
    server.chat.users.update([member("7")]);
    const users = [member("7", { displayName: "Renamed" }), member("8")];
    server.bodies["profile-changes"] = { users, nextCursor: "d", reset: false };
    server.send({ type: "state", changed: "profiles" });

    expect(await server.settle()).toEqual(["/profile-changes?cursor=c"]);
    expect([nameOf("7"), nameOf("8")]).toEqual(["Renamed", undefined]);
    expect(watch.mock.calls).toEqual([[["7"]]]);
  });

  it("are polled only by a page that has more than it can watch", async () => {
    vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
    const watch = vi.spyOn(server.chat.client, "watchProfiles");
    await connect();
    vi.advanceTimersByTime(600_000);
    expect(await server.settle()).toEqual([]);

    server.chat.users.update(Array.from({ length: 4_001 }, (_, i) => member(String(i + 1))));
    server.chat.users.request("1");
    vi.advanceTimersByTime(600_000);

    expect(await server.settle()).toEqual(["/profile-changes?cursor=c"]);
    const watched = watch.mock.lastCall?.[0];
    expect([watched?.length, watched?.includes("1"), watched?.includes("2")]).toEqual([
      4_000,
      true,
      false,
    ]);
  });
});
