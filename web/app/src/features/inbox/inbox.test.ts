import { markRead, markRoomsRead, rememberUnread, undoLast } from "@kodama/chat";
import { message, OTHER, room } from "@kodama/chat/testing";
import { NetworkError, type Room } from "@kodama/client";
import { describe, expect, it, vi } from "vitest";
import { until } from "../../../../testing/until";
import { FakeServer } from "../../../test/fake-server";
import { inboxCount } from "../notifications/badge";
import { snooze } from "./actions";
import { type Entry, positionsOf, unreadEntries } from "./entries";
import { entryAt, placeOf } from "./held";
import { arrange } from "./order";

const unread = (roomId: string, change: Partial<Room> = {}) =>
  room({ roomId, lastSeq: 9, readSeq: 1, unread: 8, ...change });
const byId = (...rooms: Room[]) => new Map(rooms.map((room) => [room.roomId, room]));
const entriesOf = (...rooms: Room[]) => unreadEntries(byId(...rooms), [], []);
const rowsOf = (entries: readonly Entry[]) => entries.map(({ group, key }) => `${group} ${key}`);
const MENTION = { unreadMentions: 1, mentions: [{ seq: 8, userId: OTHER }] };
const DIRECT = { roomType: "direct" } as const;

describe("entries", () => {
  it("are grouped, with favorites first, and agree with the count", () => {
    const rooms = byId(
      room({ unreadThreads: 1 }),
      unread("a"),
      unread("b"),
      unread("c", MENTION),
      unread("d", { ...DIRECT, ...MENTION }),
    );
    const threads = [1, 0].map((unread) => ({ message: message(unread + 1), unread, readSeq: 2 }));
    expect(rowsOf(arrange(unreadEntries(rooms, threads, ["b"]), [], undefined))).toEqual([
      "directs d-0",
      "mentions c-0",
      "threads r1-2",
      "channels b-0",
      "channels a-0",
    ]);
    expect(inboxCount(rooms.values())).toBe(3);
  });

  it("cover only the mentions of a muted room", () => {
    const muted = { notificationSettings: { level: "none", mutedUntil: null } } as const;
    const entries = entriesOf(unread("a", muted), unread("b", { ...muted, ...MENTION }));
    expect(positionsOf(entries)).toEqual([{ roomId: "b", mentions: [8] }]);
  });

  it("separate a mention in a thread from its room, and are marked with one position per room", () => {
    const entries = entriesOf(
      unread("a", { unreadMentions: 1, mentions: [{ seq: 8, threadSeq: 2 }] }),
    );
    expect(rowsOf(entries)).toEqual(["mentions a-2", "channels a-0"]);
    expect(positionsOf(entries)).toEqual([{ roomId: "a", seq: 9, mentions: [8] }]);
  });

  it("keep their group and mention after reading while held, until the user leaves the room", () => {
    const [place] = entriesOf(unread("a", MENTION)).map(placeOf);
    expect(place && entryAt(place, byId(room({ roomId: "a" })), [])).toMatchObject([
      { group: "mentions", previewSeq: 8, unread: 0, mentions: [] },
    ]);
    expect(place && entryAt(place, byId(), [])).toEqual([]);
  });
});

describe("rows", () => {
  const shown = entriesOf(unread("m", MENTION), unread("x"), unread("y")).map(placeOf);
  const now = entriesOf(
    unread("a"),
    unread("d", DIRECT),
    unread("m", MENTION),
    unread("x"),
    unread("y", MENTION),
  );

  it("keep their order, and new ones follow in their group", () => {
    expect(rowsOf(arrange(now, shown, undefined))).toEqual([
      "directs d-0",
      "mentions m-0",
      "mentions y-0",
      "channels x-0",
      "channels a-0",
    ]);
  });

  it("do not move under the pointer", () => {
    expect(rowsOf(arrange(now, shown, "channels"))).toEqual([
      "mentions m-0",
      "channels x-0",
      "channels y-0",
      "channels a-0",
    ]);
  });
});

async function connect(first: Room) {
  const server = new FakeServer();
  server.rooms = [first];
  server.bodies["read"] = { rooms: [{ roomId: "r1", seq: 1, mentions: [8] }] };
  await server.connect();
  return { server, current: () => server.chat.store.getState().rooms.get("r1") as Room };
}

it("loads the messages of rows that appear together with one request", async () => {
  const { server } = await connect(unread("r1"));
  const { messageCache } = server.chat;
  server.bodies["/inbox/messages"] = { pages: [], messages: [message(7), message(8)], users: [] };
  messageCache.request("r1", 7, "batched");
  messageCache.request("r1", 8, "batched");
  await until(() => expect(messageCache.entries.getState().size).toBe(2));
  expect(await server.settle()).toEqual(["/inbox/messages?messages=r1.7,r1.8"]);
});

describe("a due reminder", () => {
  const due = { ...message(2), position: 20, remindedAt: "2026-01-15T12:00:00.000Z" };
  const saved = [{ ...message(1), position: 30 }, due, { ...message(3), position: 10 }];

  async function connectWithSaved() {
    const server = new FakeServer();
    server.bodies["saved"] = { messages: saved };
    await server.connect();
    return server;
  }

  it("returns to its place after a removal, without a change on the server", async () => {
    const server = await connectWithSaved();
    const putBack = server.chat.saved.remove(due);
    expect(server.chat.saved.has(due.messageId)).toBe(false);
    expect(await server.settle()).toEqual([]);
    await putBack();
    expect(await server.settle()).not.toContain(`/saved/${due.messageId}`);
    expect(server.chat.saved.list.items).toEqual(saved);
    expect(server.chat.client.changes.pending.get()).toEqual([]);
  });

  async function removeOnServer() {
    const server = await connectWithSaved();
    const { client, saved: store } = server.chat;
    const putBack = store.remove(due);
    await client.changes.flush();
    server.bodies["saved"] = { messages: saved.filter((other) => other !== due) };
    await server.settle();
    return { store, putBack, restore: vi.spyOn(client.api, "restoreSavedMessage") };
  }

  it("is restored after the server has removed it, and stays listed meanwhile", async () => {
    const { store, putBack, restore } = await removeOnServer();
    const response = Promise.withResolvers<void>();
    restore.mockReturnValue(response.promise);
    const restored = putBack();
    expect(store.list.items).toEqual(saved);
    await store.list.load();
    expect(store.list.items).toEqual(saved);
    response.resolve();
    await restored;
    expect(restore).toHaveBeenCalledExactlyOnceWith(due);
  });

  it("can be restored again after a failure", async () => {
    const { store, putBack, restore } = await removeOnServer();
    restore.mockRejectedValueOnce(new NetworkError("offline")).mockResolvedValue();
    await expect(putBack()).rejects.toThrow("offline");
    expect(store.has(due.messageId)).toBe(false);
    await putBack();
    expect(store.list.items).toEqual(saved);
  });

  it("is due again when its snooze is undone", async () => {
    const { chat } = await connectWithSaved();
    vi.spyOn(chat.client.api, "setReminder").mockResolvedValue();
    const restore = vi.spyOn(chat.client.api, "restoreSavedMessage").mockResolvedValue();
    const undo = await snooze(chat, due, new Date("2999-01-01"));
    await undo();
    expect(restore).toHaveBeenCalledExactlyOnceWith(due);
  });
});

describe("marking as read", () => {
  it("keeps a message that arrives meanwhile, and is undone with one request", async () => {
    const { server, current } = await connect(unread("r1", MENTION));
    server.duringNextRequest = () => server.send({ type: "message", ...message(10) });
    await markRoomsRead(server.chat, [current()]);
    expect(current()).toMatchObject({ readSeq: 9, unread: 1, unreadMentions: 0 });
    await undoLast(server.chat);
    expect(current()).toMatchObject({ readSeq: 1, unread: 9, ...MENTION });
    expect(await server.settle()).toEqual(["/inbox/read", "/inbox/unread"]);
  });

  it("is undone in reverse order, even before the server has responded", async () => {
    const { server } = await connect(unread("r1"));
    const reverted: number[] = [];
    for (const seq of [3, 5, 7]) {
      void markRead(server.chat, [{ roomId: "r1", seq }], { onRevert: () => reverted.push(seq) });
    }
    await Promise.all([1, 2, 3].map(() => undoLast(server.chat)));
    expect(reverted).toEqual([7, 5, 3]);
    expect(server.chat.store.getState().rooms.get("r1")).toMatchObject({ readSeq: 1, unread: 8 });
  });

  it("holds the room from the Undo on, but not again when the server reports it", async () => {
    const { server, current } = await connect(unread("r1"));
    const { client, reads } = server.chat;
    const previous = { rooms: [{ roomId: "r1", seq: 1 }] };
    vi.spyOn(client.api.inbox, "markRead").mockResolvedValue(previous);
    await markRoomsRead(server.chat, [current()]);
    await undoLast(server.chat);
    expect(reads.held.delete("r1")).toBe(true); // As when the user opens it.

    const report = () => server.send({ type: "unread", roomId: "r1", readSeq: 1, unread: 8 });
    report();
    expect(reads.held.has("r1")).toBe(false);
    report(); // The user marks it as unread on another device.
    expect(reads.held.has("r1")).toBe(true);
  });

  it("is not reverted by a room list that the server has sent before it got the request", async () => {
    const { server, current } = await connect(unread("r1", MENTION));
    const response = Promise.withResolvers<{ rooms: [] }>();
    vi.spyOn(server.chat.client.api.inbox, "markRead").mockReturnValue(response.promise);
    const marking = markRoomsRead(server.chat, [current()]);
    await server.chat.rooms.load();
    expect(current()).toMatchObject({ unread: 0, unreadMentions: 0 });

    response.resolve({ rooms: [] });
    await marking;
    server.rooms = [unread("r1", { name: "Renamed" })];
    await server.settle();
    expect(current()).toMatchObject({ name: "Renamed" });
  });

  it("is not reverted by an older room list that arrives after the request's response", async () => {
    const { server, current } = await connect(unread("r1", MENTION));
    const { api } = server.chat.client;
    const list = Promise.withResolvers<{ rooms: Room[] }>();
    vi.spyOn(api, "rooms").mockReturnValueOnce(list.promise);
    const marking = markRoomsRead(server.chat, [current()]);
    const loading = server.chat.rooms.load();
    await marking;

    list.resolve({ rooms: [unread("r1", MENTION)] });
    await loading;
    expect(current()).toMatchObject({ unread: 0, unreadMentions: 0 });
  });

  it("is not delayed by requests for the room, which is fetched once afterwards", async () => {
    const { server, current } = await connect(unread("r1", MENTION));
    const response = Promise.withResolvers<{ rooms: [] }>();
    vi.spyOn(server.chat.client.api.inbox, "markRead").mockReturnValue(response.promise);
    const fetchRoom = vi.spyOn(server.chat.threads, "fetchRoom");
    const marking = markRoomsRead(server.chat, [current()]);
    await server.chat.rooms.load();
    server.chat.rooms.invalidate("r1");
    server.chat.refresher.flush();
    expect(fetchRoom).not.toHaveBeenCalled();

    response.resolve({ rooms: [] });
    await marking;
    await server.settle();
    expect(fetchRoom).toHaveBeenCalledOnce();
  });

  it("by viewing is reverted after the reads that are still pending", async () => {
    const { server, current } = await connect(unread("r1", MENTION));
    const { api } = server.chat.client;
    const [seen, restored] = [vi.spyOn(api, "markMentionsRead"), vi.spyOn(api.inbox, "markUnread")];
    const restore = rememberUnread(server.chat, { roomId: "r1" });
    server.chat.reads.room("r1", 8);
    server.chat.reads.mention(message(8));
    restore();
    expect(current()).toMatchObject({ readSeq: 1, unread: 8, ...MENTION });
    await until(() => expect(restored).toHaveBeenCalled());
    await server.settle();
    expect(restored).toHaveBeenCalledWith({ rooms: [{ roomId: "r1", seq: 1, mentions: [8] }] });
    expect(seen).toHaveBeenCalledOnce();
    expect(seen).toHaveBeenCalledBefore(restored);
  });

  it("is reverted if the request fails", async () => {
    const { server, current } = await connect(unread("r1", MENTION));
    vi.spyOn(server.chat.client.api.inbox, "markRead").mockRejectedValue(
      new NetworkError("offline"),
    );
    await markRoomsRead(server.chat, [current()]);
    expect(current()).toMatchObject({ readSeq: 1, unread: 8, ...MENTION });
    expect(server.chat.store.getState().toast).toMatchObject({ action: undefined });
  });
});
