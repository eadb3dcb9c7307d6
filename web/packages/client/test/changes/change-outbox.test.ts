import { beforeEach, describe, expect, it } from "vitest";
import {
  type ClientOptions,
  MemoryOutboxStore,
  type Message,
  type PendingChange,
  type StoredChange,
  type Timeline,
} from "../../src/index.js";
import { atEnd, startServer, TestClient, until } from "../fake/harness.js";
import type { FakeServer } from "../fake/server.js";

const ROOM = "r1";
let server: FakeServer;

beforeEach(async () => {
  server = await startServer();
  server.room(ROOM, "ann", "bob");
  for (const [userId, content] of [
    ["ann", "one"],
    ["bob", "two"],
    ["ann", "three"],
  ] as const) {
    server.append(ROOM, userId, crypto.randomUUID(), content);
  }
});

async function open(
  options: Partial<ClientOptions> = {},
): Promise<{ ann: TestClient; timeline: Timeline; refused: PendingChange[] }> {
  const ann = await new TestClient(server, "ann", options).online();
  const timeline = ann.client.timeline(ROOM);
  atEnd(() => timeline.close());
  await until(() => expect(timeline.get().status).toBe("ready"));
  const refused: PendingChange[] = [];
  ann.client.on("refused", (change) => refused.push(change));
  return { ann, timeline, refused };
}

async function offline(testClient: TestClient): Promise<void> {
  server.faults.refuseUpgrade = () => true;
  server.closeAll(1012);
  await until(() => expect(testClient.status).toBe("waiting"));
}

async function reconnect(testClient: TestClient): Promise<void> {
  server.faults.refuseUpgrade = () => false;
  testClient.client.reconnectNow();
  await testClient.online();
}

const at = (timeline: Timeline, seq: number) =>
  timeline.get().messages.find((message) => message.seq === seq) as Message;
const mine = (message: Message | undefined) =>
  message?.reactions?.filter((one) => one.mine).map((one) => one.reaction) ?? [];
const changing = () => server.calls.filter((call) => !/^(GET|POST)/.test(call));
const drained = (testClient: TestClient) =>
  until(() => expect(testClient.client.changes.pending.get()).toEqual([]));

describe("offline changes", () => {
  it("should be shown immediately and sent in order", async () => {
    const { ann, timeline } = await open();
    await offline(ann);
    const { changes } = ann.client;
    changes.edit(at(timeline, 1), "ONE");
    changes.react(at(timeline, 2), "👍");
    changes.pin(at(timeline, 2));
    changes.delete(at(timeline, 3));

    expect(at(timeline, 1)).toMatchObject({ content: "ONE", editedAt: expect.any(String) });
    expect(at(timeline, 2)).toMatchObject({
      reactions: [{ reaction: "👍", count: 1, userIds: ["ann"], mine: true }],
      pinnedAt: expect.any(String),
    });
    expect(at(timeline, 3)).toMatchObject({ messageType: "deleted", content: "—" });
    expect(changing()).toEqual([]);

    await reconnect(ann);
    await drained(ann);
    expect(changing()).toEqual([
      `PATCH /rooms/${ROOM}/messages/1`,
      `PUT /rooms/${ROOM}/messages/2/reactions/${encodeURIComponent("👍")}`,
      `PUT /rooms/${ROOM}/messages/2/pin`,
      `DELETE /rooms/${ROOM}/messages/3`,
    ]);
    const { messages } = await ann.client.api.messages(ROOM);
    await until(() => expect(timeline.get().messages).toEqual(messages));
    expect(messages[0]?.content).toBe("ONE");
  });

  it("should survive a reload", async () => {
    const stores = {
      outbox: new MemoryOutboxStore(),
      changes: new MemoryOutboxStore<StoredChange>(),
    };
    const { ann } = await open({ ...stores, deviceId: "d1" });
    await offline(ann);
    ann.client.changes.react({ roomId: ROOM, seq: 2 }, "了解");
    await until(async () => expect(await stores.changes.owners()).toEqual(["d1"]));
    ann.client.close();

    const again = new TestClient(server, "ann", { ...stores, deviceId: "d1" });
    const timeline = again.client.timeline(ROOM);
    atEnd(() => timeline.close());
    await until(() => expect(mine(at(timeline, 2))).toEqual(["了解"]));
    await reconnect(again);
    await drained(again);
    expect(await stores.changes.owners()).toEqual([]);
    expect(server.messages(ROOM)[1]?.reactions).toHaveLength(1);
  });

  it("should send private actions without changing the message", async () => {
    const { ann, timeline, refused } = await open();
    server.faults.http = (method, path) =>
      /saved|follow|unread/.test(path) && method !== "GET"
        ? { status: 200, type: "application/json", body: "{}" }
        : undefined;
    await offline(ann);
    const before = timeline.get().messages;
    const { changes } = ann.client;
    const marks: unknown[] = [];
    ann.client.on("unread", (mark) => marks.push(mark));
    changes.save(at(timeline, 1));
    changes.save(at(timeline, 2));
    changes.unsave(at(timeline, 1));
    changes.follow({ roomId: ROOM, seq: 2 });
    changes.markUnread({ roomId: ROOM, seq: 2 }, 2);

    expect(timeline.get().messages).toEqual(before);
    expect(marks).toEqual([{ roomId: ROOM, readSeq: 1, unread: 2 }]);
    server.calls.length = 0;
    await reconnect(ann);
    await drained(ann);
    const { messageId } = at(timeline, 2);
    expect(server.calls.filter((call) => /saved|follow|unread/.test(call))).toEqual([
      `PUT /saved/${messageId}`,
      `DELETE /saved/${at(timeline, 1).messageId}`,
      `PUT /rooms/${ROOM}/messages/2/follow`,
      `POST /rooms/${ROOM}/unread`,
    ]);
    expect(refused).toEqual([]);
  });

  it("should cancel a queued markUnread when the room is read again", async () => {
    const { ann } = await open();
    await offline(ann);
    ann.client.changes.markUnread({ roomId: ROOM, seq: 2 }, 2);
    ann.client.read(ROOM, 3);
    expect(ann.client.changes.pending.get()).toEqual([]);
  });

  it("should apply to messages that are not loaded yet", async () => {
    const { ann, timeline } = await open();
    await offline(ann);
    ann.client.changes.react({ roomId: ROOM, seq: 4 }, "👍");
    server.post(ROOM, "bob", "four");
    await reconnect(ann);
    await until(() => expect(mine(at(timeline, 4))).toEqual(["👍"]));
    await drained(ann);
    expect(mine(at(timeline, 4))).toEqual(["👍"]);
  });

  it("should collapse to the latest action", async () => {
    const { ann, timeline } = await open();
    await offline(ann);
    const { changes } = ann.client;
    for (const text of ["a", "b", "c"]) {
      changes.edit(at(timeline, 1), text);
      changes.react(at(timeline, 2), "👍");
      changes.unreact(at(timeline, 2), "👍");
    }
    expect(changes.pending.get()).toHaveLength(2);
    await reconnect(ann);
    await drained(ann);
    expect(server.messages(ROOM).map((message) => message.content)).toEqual(["c", "two", "three"]);
  });
});

describe("a pending change", () => {
  it("should not flicker while waiting for confirmation", async () => {
    const { ann, timeline } = await open();
    const seen: string[] = [];
    timeline.subscribe(() => seen.push(mine(at(timeline, 2)).join()));
    server.faults.outgoing = (frame) => (frame.type === "changes" ? { delayMs: 60 } : "pass");
    ann.client.changes.react(at(timeline, 2), "👍");
    await drained(ann);
    expect(mine(at(timeline, 2))).toEqual(["👍"]);
    expect(new Set(seen)).toEqual(new Set(["👍"]));
  });

  it("should be retried after transient failures", async () => {
    const { ann } = await open();
    const answers = ["lost", 500, { status: 404, type: "text/html", body: "a proxy" }] as const;
    let attempts = 0;
    server.faults.http = (method) => (method === "PUT" ? answers[attempts++] : undefined);
    ann.client.changes.react({ roomId: ROOM, seq: 2 }, "👍");
    await drained(ann);
    expect(attempts).toBe(4);
    expect(server.messages(ROOM)[1]?.reactions).toMatchObject([{ count: 1 }]);
  });

  it("should be rolled back on rejection without blocking other changes", async () => {
    const { ann, timeline, refused } = await open();
    await offline(ann);
    server.rooms.get(ROOM)?.delete(2);
    ann.client.changes.react({ roomId: ROOM, seq: 2 }, "👍");
    ann.client.changes.react({ roomId: ROOM, seq: 1 }, "👍");
    await reconnect(ann);
    await drained(ann);
    expect(refused).toMatchObject([{ seq: 2, refusal: { code: "deleted" } }]);
    await until(() => expect(at(timeline, 2).messageType).toBe("deleted"));
    expect(mine(at(timeline, 1))).toEqual(["👍"]);
  });

  it("should not be sent during the undo period", async () => {
    const { ann, timeline } = await open();
    const { changes } = ann.client;
    const { clientId } = changes.delete(at(timeline, 1), 60_000);
    changes.react(at(timeline, 2), "👍");
    await until(() => expect(changing()).toHaveLength(1));
    expect(at(timeline, 1).messageType).toBe("deleted");
    expect(changes.discard(clientId)).toBe(true);
    expect(at(timeline, 1).content).toBe("one");

    changes.delete(at(timeline, 3), 60_000);
    await changes.flush();
    expect(server.messages(ROOM)[2]?.message_type).toBe("deleted");
    changes.delete(at(timeline, 1), 30);
    await until(() => expect(server.messages(ROOM)[0]?.message_type).toBe("deleted"));
  });
});

describe("an edit", () => {
  it("should not conflict with concurrent reactions", async () => {
    const { ann, timeline } = await open();
    await offline(ann);
    ann.client.changes.edit(at(timeline, 1), "mine");
    server.rooms.get(ROOM)?.react(1, "bob", "👍");
    await reconnect(ann);
    await drained(ann);
    expect(server.messages(ROOM)[0]?.content).toBe("mine");
  });

  it("should not overwrite a concurrent edit, and should keep its text", async () => {
    const { ann, timeline, refused } = await open();
    await offline(ann);
    ann.client.changes.edit(at(timeline, 1), "mine");
    server.rooms.get(ROOM)?.edit(1, "from my phone");
    await reconnect(ann);
    await until(() => expect(refused).toHaveLength(1));
    expect(refused[0]).toMatchObject({ deed: { content: "mine" }, refusal: { code: "changed" } });
    await until(() => expect(at(timeline, 1).content).toBe("from my phone"));
    expect(ann.client.changes.pending.get()).toEqual(refused);

    ann.client.changes.edit(at(timeline, 1), "mine after all");
    await drained(ann);
    expect(server.messages(ROOM)[0]?.content).toBe("mine after all");
  });

  it("should be rebased on the previous local edit", async () => {
    const { ann, timeline, refused } = await open();
    const before = at(timeline, 1);
    ann.client.changes.edit(before, "first");
    ann.client.changes.edit(before, "second");
    await drained(ann);
    expect(refused).toEqual([]);
    expect(server.messages(ROOM)[0]?.content).toBe("second");
  });
});
