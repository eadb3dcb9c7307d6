import { beforeEach, describe, expect, it } from "vitest";
import { type Message, Thread } from "../../src/index.js";
import { MessageWindow } from "../../src/timeline/message-window.js";
import { atEnd, startServer, TestClient, until } from "../fake/harness.js";
import type { FakeServer } from "../fake/server.js";

const ROOM = "r1";
let server: FakeServer;
let ann: TestClient;

beforeEach(async () => {
  server = await startServer();
  server.room(ROOM, "ann", "bob");
  server.post(ROOM, "bob", "root");
});

function addReplies(count: number): void {
  for (let i = 1; i <= count; i++) {
    server.post(ROOM, "bob", `reply ${i}`, { thread_seq: 1 });
    server.post(ROOM, "bob", "beside it");
  }
}

async function open(aroundSeq?: number): Promise<Thread> {
  ann = await new TestClient(server, "ann").online();
  const thread = new Thread(ann.client, ROOM, 1, aroundSeq);
  atEnd(() => thread.close());
  await until(() => expect(thread.get().status).toBe("ready"));
  return thread;
}

const contents = (thread: Thread) => thread.get().messages.map((message) => message.content);

const replies = (from: number, to: number) =>
  Array.from({ length: to - from + 1 }, (_, i) => `reply ${from + i}`);
const seqOfReply = (n: number) => 2 * n;

describe("a thread's window", () => {
  it("should open around a reply and page in both directions", async () => {
    addReplies(260);
    const thread = await open(seqOfReply(70));
    expect(contents(thread)).toEqual(replies(20, 119));
    expect(thread.get()).toMatchObject({ hasBefore: true, hasAfter: true });

    await Promise.all([thread.loadBefore(), thread.loadAfter(), thread.loadAfter()]);
    expect(contents(thread)).toEqual(replies(1, 219));
    await thread.loadAfter();
    expect(contents(thread)).toEqual(replies(1, 260));
    expect(thread.get()).toMatchObject({ hasBefore: false, hasAfter: false });
  });

  it("should append new replies only while it is at the end", async () => {
    addReplies(131);
    const thread = await open(seqOfReply(1));
    server.post(ROOM, "bob", "reply 132", { thread_seq: 1 });
    await until(() => expect(thread.get().root?.replies?.count).toBe(132));
    expect(contents(thread)).toEqual(replies(1, 50));

    await thread.loadNewest();
    server.post(ROOM, "bob", "reply 133", { thread_seq: 1 });
    await until(() => expect(contents(thread)).toEqual(replies(33, 133)));
  });

  it("should show the window that was requested last", async () => {
    addReplies(131);
    const thread = await open();
    await Promise.all([thread.loadAround(seqOfReply(70)), thread.loadAround(seqOfReply(1))]);
    expect(contents(thread)).toEqual(replies(1, 50));
    await Promise.all([thread.loadAfter(), thread.loadNewest()]);
    expect(contents(thread)).toEqual(replies(32, 131));
    await Promise.all([thread.loadAround(seqOfReply(1)), thread.loadNewest()]);
    expect(contents(thread)).toEqual(replies(32, 131));
  });

  it("should open at the end if the room has no such message", async () => {
    addReplies(2);
    expect(contents(await open(999))).toEqual(replies(1, 2));
  });

  it("should show the replies of a root that has expired", async () => {
    addReplies(2);
    server.faults.http = (_, path) => (path.endsWith("/messages/1") ? 404 : undefined);
    const thread = await open();
    expect(thread.get().root).toBeUndefined();
    expect(contents(thread)).toEqual(replies(1, 2));
  });
});

it("should not let a long thread push its root out of the room's window", () => {
  const messages = Array.from({ length: 3_000 }, (_, i) => ({
    seq: i + 1,
    threadSeq: i ? 1 : undefined,
  }));
  const window = new MessageWindow();
  window.reset({ messages: messages as Message[], hasMore: false });
  window.trim();
  expect(window.first?.seq).toBe(1);
});

describe("a thread", () => {
  it("should load the root and the newest replies, and page backward", async () => {
    addReplies(130);
    const thread = await open();
    expect(thread.get().root).toMatchObject({ content: "root", replies: { count: 130 } });
    expect(contents(thread)).toHaveLength(100);
    expect(contents(thread).at(-1)).toBe("reply 130");
    expect(thread.get().hasBefore).toBe(true);
    await Promise.all([thread.loadBefore(), thread.loadBefore()]);
    expect(contents(thread)).toHaveLength(130);
    expect(contents(thread)[0]).toBe("reply 1");
    expect(thread.get().hasBefore).toBe(false);
  });

  it("should append live replies and apply their changes", async () => {
    addReplies(1);
    const thread = await open();
    server.post(ROOM, "bob", "reply 2", { thread_seq: 1 });
    await until(() => expect(contents(thread)).toEqual(["reply 1", "reply 2"]));
    await until(() => expect(thread.get().root?.replies?.count).toBe(2));
    server.change(ROOM, (room) => room.edit(2, "edited"));
    server.change(ROOM, (room) => room.delete(1));
    await until(() => expect(contents(thread)).toEqual(["edited", "reply 2"]));
    expect(thread.get().root?.messageType).toBe("deleted");
    ann.client.changes.react({ roomId: ROOM, seq: 2 }, "👍");
    expect(thread.get().messages[0]?.reactions).toMatchObject([{ reaction: "👍", mine: true }]);
  });

  it("should show outgoing replies, and show them in the room only with inRoom", async () => {
    const thread = await open();
    const timeline = ann.client.timeline(ROOM);
    atEnd(() => timeline.close());
    server.faults.incoming = (frame) => (frame.type === "send" ? "ignore" : "take");
    const options = { threadSeq: 1, inRoom: true, quoteSeq: 1 };
    ann.client.send(ROOM, "mine", options);
    expect(thread.get().pending).toMatchObject([{ content: "mine", ...options }]);
    server.faults.incoming = () => "take";
    await until(() => expect(contents(thread)).toEqual(["mine"]));
    expect(thread.get().pending).toEqual([]);
    expect(thread.get().messages[0]).toMatchObject(options);
    await until(() => expect(timeline.get().messages.at(-1)).toMatchObject(options));
  });

  it("should catch up after a reconnect", async () => {
    addReplies(1);
    const thread = await open();
    server.faults.refuseUpgrade = () => true;
    server.closeAll(1012);
    await until(() => expect(ann.status).toBe("waiting"));
    addReplies(3);
    server.change(ROOM, (room) => room.edit(2, "edited"));
    server.faults.refuseUpgrade = () => false;
    await until(() =>
      expect(contents(thread)).toEqual(["edited", "reply 1", "reply 2", "reply 3"]),
    );
    await until(() => expect(thread.get().root?.replies?.count).toBe(4));
  });

  it("should load a reply that it missed while it was catching up", async () => {
    ann = await new TestClient(server, "ann").online();
    const source = ann.client.source();
    let hasReplied = false;
    const messages: typeof source.api.messages = async (roomId, range, options) => {
      const page = await source.api.messages(roomId, range, options);
      if (range && "afterSeq" in range && !hasReplied) {
        hasReplied = true;
        addReplies(1);
        thread.advance(3, 0);
      }
      return page;
    };
    // Like a preview, this thread receives no frames.
    const api = { messages, changes: source.api.changes };
    const thread = new Thread({ source: () => ({ ...source, api, on: () => () => {} }) }, ROOM, 1);
    atEnd(() => thread.close());

    thread.advance(1, 0);

    await until(() => expect(contents(thread)).toEqual(["reply 1"]));
  });

  it("should report a failed load and retry", async () => {
    server.faults.http = (method) => (method === "GET" ? 500 : undefined);
    ann = await new TestClient(server, "ann").online();
    const thread = new Thread(ann.client, ROOM, 1);
    atEnd(() => thread.close());
    await until(() => expect(thread.get().status).toBe("failed"));
    server.faults.http = () => undefined;
    thread.retry();
    await until(() => expect(thread.get().root?.content).toBe("root"));
  });
});
