import { beforeEach, describe, expect, it } from "vitest";
import { Thread, type Timeline } from "../../src/index.js";
import { elapse } from "../fake/clock.js";
import { atEnd, startServer, until, upTo } from "../fake/harness.js";
import { MemoryTimelineStore, Reader } from "../fake/reader.js";
import type { FakeServer, Frame } from "../fake/server.js";

let server: FakeServer;
let store: MemoryTimelineStore;
let ann: Reader;

const seqs = (of: Timeline | Thread) => of.get().messages.map(({ seq }) => seq);
const range = (from: number, to: number) => upTo(to).slice(from - 1);
const edit = (seq: number) => server.change("r1", (room) => room.edit(seq, "edited"));
const contentOf = (timeline: Timeline, seq: number) =>
  timeline.get().messages.find((message) => message.seq === seq)?.content;

function post(count: number): void {
  for (let i = 0; i < count; i++) {
    server.post("r1", "bob", "text");
  }
}

function loseFrames(action: () => void): void {
  server.faults.outgoing = () => "lose";
  action();
  server.faults.outgoing = () => "pass";
}

/** Returns the requests since the last call. */
async function requests(): Promise<string[]> {
  await ann.settle();
  return server.queries.splice(0).map((query) => query.replace("/api/v1/rooms/r1/", ""));
}

function reload(meanwhile?: () => void): void {
  ann.close();
  meanwhile?.();
  ann = new Reader(server, { store });
}

// Each test starts with the messages 921 to 970 of a hidden room.
beforeEach(async () => {
  server = await startServer();
  server.room("r1", "ann", "bob");
  post(970);
  store = new MemoryTimelineStore();
  ann = new Reader(server, { store });
  ann.show("r1");
  expect(await requests()).toEqual(["messages?limit=50"]);
  ann.hide();
});

describe("a retained room", () => {
  it.each([undefined, 930, 971])("should reopen at %s at once, without a request", async (from) => {
    post(2);
    edit(930);
    await ann.reconnect();
    const timeline = ann.show("r1", from);
    expect(timeline.get().status).toBe("ready");
    expect(seqs(timeline)).toEqual(range(921, 972));
    expect(contentOf(timeline, 930)).toBe("edited");
    await ann.reconnect();
    expect(await requests()).toEqual([]);
  });

  it("should keep the newest 200 messages", async () => {
    post(300);
    await ann.settle();
    expect(seqs(ann.show("r1"))).toEqual(range(1_071, 1_270));
  });

  it("should report missed changes, and fetch them only when it is opened", async () => {
    const gaps: string[] = [];
    ann.client.on("changeGap", ({ roomId }) => gaps.push(roomId));
    await ann.reconnect(() => edit(930));
    await ann.reconnect();
    expect(gaps).toEqual(["r1"]);
    expect(await requests()).toEqual([]);
    expect(ann.cache.message("r1", 930)).toBeUndefined();
    ann.show("r1");
    expect(await requests()).toEqual(["changes?after_rev=0&min_seq=921&limit=200"]);
    expect(ann.cache.message("r1", 930)?.content).toBe("edited");
  });

  it("should catch up with the head after lost frames", async () => {
    loseFrames(() => {
      edit(930);
      post(1);
      server.change("r1", (room) => room.expire(925));
    });
    const timeline = ann.show("r1");
    await ann.settle();
    expect(seqs(timeline)).toEqual(range(926, 971));
    expect(contentOf(timeline, 930)).toBe("edited");
    expect(timeline.get().hasBefore).toBe(false);
  });

  it("should not fetch changes that the server deferred until the focus", async () => {
    const deferred: Frame[] = [];
    server.faults.outgoing = (frame) =>
      frame.type === "changes" && deferred.push(frame) ? "lose" : "pass";
    server.change("r1", (room) => room.react(930, "bob", "👍"));
    post(1);
    await ann.settle();
    server.faults.outgoing = () => "pass";
    ann.show("r1");
    server.only.send(deferred[0] as Frame);
    expect(await requests()).toEqual([]);
    expect(ann.cache.message("r1", 930)?.reactions).toHaveLength(1);
  });

  it("should keep its tail beside an old permalink", async () => {
    ann.show("r1", 100);
    expect(await requests()).toHaveLength(1);
    post(1);
    await ann.settle();
    const timeline = ann.show("r1", 100);
    expect(seqs(timeline)).toEqual(range(75, 174));
    await timeline.loadNewest();
    expect(seqs(timeline)).toEqual(range(921, 971));
    expect(await requests()).toEqual([]);
  });

  it("should page back in aligned pages and reopen at the reading position", async () => {
    const timeline = ann.show("r1");
    for (const _ of upTo(3)) {
      await timeline.loadBefore();
    }
    expect(await requests()).toEqual([
      "messages?before_seq=951&limit=100",
      "messages?before_seq=851&limit=100",
      "messages?before_seq=751&limit=100",
    ]);
    timeline.reading(760);
    expect(seqs(ann.show("r1", 760))).toEqual(range(660, 859));
    const tail = ann.show("r1");
    expect(seqs(tail)).toEqual(range(771, 970));
    await tail.loadBefore();
    expect(seqs(tail)).toEqual(range(701, 970));
    expect(await requests()).toEqual(["messages?before_seq=801&limit=100"]);
  });

  it("should supply a whole thread, or else its root", async () => {
    server.post("r1", "bob", "reply", { thread_seq: 930 });
    ann.show("r1", 100);
    await requests();
    const thread = new Thread(ann.cache, "r1", 930);
    atEnd(() => thread.close());
    expect(thread.get()).toMatchObject({ status: "ready", root: { replies: { count: 1 } } });
    server.post("r1", "bob", "reply", { thread_seq: 930 });
    await ann.reconnect();
    expect(seqs(thread)).toEqual([971, 972]);
    expect(await requests()).toEqual([]);

    const old = new Thread(ann.cache, "r1", 100);
    atEnd(() => old.close());
    expect(await requests()).toEqual(["messages?thread_seq=100&limit=100"]);
    expect(old.get().root?.seq).toBe(100);
  });

  it.each(["removed", "deleted"])("should be discarded when it is %s", async (change) => {
    const timeline = ann.show("r1");
    await ann.settle();
    server.toRoom("r1", { type: "room", room_id: "r1", change });
    await ann.settle();
    await timeline.loadBefore();
    expect(store.rooms.size).toBe(0);
    expect(seqs(ann.show("r1"))).toEqual([]);
  });

  it("should be evicted by 50 more recent rooms", () => {
    for (const i of upTo(50)) {
      expect(store.rooms.has("r1")).toBe(true);
      ann.cache.open(`other-${i}`).close();
    }
    expect(store.rooms.has("r1")).toBe(false);
  });

  it("should be freed on sign-out", async () => {
    await ann.client.forget();
    expect(ann.cache.message("r1", 930)).toBeUndefined();
  });

  it("should be prefetched once", async () => {
    await ann.cache.prefetch("r1");
    await ann.cache.prefetch("r1");
    expect(seqs(ann.show("r1"))).toEqual(range(871, 970));
    expect(await requests()).toEqual(["messages?limit=100"]);
  });
});

describe("a stored room", () => {
  it.each([
    [0, undefined, 921, 970, []],
    [5, undefined, 921, 975, ["messages?after_seq=969&limit=100"]],
    [500, undefined, 1_421, 1_470, ["messages?limit=50"]],
    [500, 930, 921, 1_069, ["messages?after_seq=969&limit=100"]],
  ])(
    "should catch up with %i messages when opened at %s",
    async (count, from, first, last, expected) => {
      reload(() => post(count));
      const timeline = ann.show("r1", from);
      expect(await requests()).toEqual(expected);
      expect(seqs(timeline)).toEqual(range(first, last));
    },
  );

  it.each([undefined, 100])("should be readable offline when opened at %s", async (from) => {
    server.faults.refuseUpgrade = () => true;
    server.faults.http = () => 503;
    reload();
    const timeline = ann.show("r1", from);
    await elapse(5);
    expect(timeline.get().status).toBe("ready");
    expect(seqs(timeline)).toEqual(range(921, 970));
  });

  it("should try again if it cannot catch up", async () => {
    server.faults.http = () => 503;
    reload(() => post(1));
    const timeline = ann.show("r1");
    await ann.settle();
    expect(timeline.get()).toMatchObject({ status: "ready", error: { status: 503 } });
    server.faults.http = () => undefined;
    await elapse(5_100);
    expect(seqs(timeline)).toEqual(range(921, 971));
  });

  it("should lose a deleted text without being opened, even after a gap", async () => {
    reload(() => edit(930));
    await ann.settle();
    server.change("r1", (room) => room.delete(970));
    expect(await requests()).toEqual([]);
    expect(store.rooms.get("r1")?.messages.at(-1)?.messageType).toBe("deleted");
  });

  it("should be discarded if the user is no longer a member", async () => {
    reload(() => server.rooms.get("r1")?.members.delete("ann"));
    await ann.settle();
    expect(store.rooms.size).toBe(0);
  });

  it.each([0, 20])("should be replaced after a restore and %i new messages", async (count) => {
    reload(() => {
      server.restore("r1", 960);
      post(count);
    });
    ann.show("r1");
    await ann.settle();
    const expected = server
      .messages("r1")
      .slice(-50)
      .map((message) => message.message_id);
    expect(store.rooms.get("r1")?.messages.map(({ messageId }) => messageId)).toEqual(expected);
  });

  it.each([
    ["fails", () => Promise.reject(new Error("blocked"))],
    ["hangs", () => new Promise<never>(() => {})],
  ])("should be fetched if the store %s", async (_, load) => {
    store.load = load;
    reload();
    const timeline = ann.show("r1");
    await until(() => expect(seqs(timeline)).toEqual(range(921, 970)));
  });
});
