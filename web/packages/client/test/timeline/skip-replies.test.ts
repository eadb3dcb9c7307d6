import { beforeEach, describe, expect, it } from "vitest";
import { isInRoom, Thread, type Timeline } from "../../src/index.js";
import { startServer, upTo } from "../fake/harness.js";
import { MemoryTimelineStore, Reader } from "../fake/reader.js";
import type { FakeServer } from "../fake/server.js";

const ROOT = 30;
const REPLIES = 10_000;

let server: FakeServer;
let store: MemoryTimelineStore;
let ann: Reader;

const shown = (timeline: Timeline) =>
  timeline
    .get()
    .messages.filter(isInRoom)
    .map(({ seq }) => seq);

function post(count: number): number[] {
  return upTo(count).map(() => server.post("r1", "bob", "text").seq);
}

/** Stores the replies without frames. */
function reply(count: number): void {
  const messages = server.messages("r1");
  const last = messages.at(-1) as (typeof messages)[number];
  for (const i of upTo(count)) {
    const seq = last.seq + i;
    server.rooms
      .get("r1")
      ?.messages.push({ ...last, seq, message_id: `reply-${seq}`, thread_seq: ROOT });
  }
}

/** Loads pages like a view that is never full, and returns the number of history requests. */
async function fill(timeline: Timeline): Promise<number> {
  await ann.settle();
  while (timeline.get().hasBefore || timeline.get().hasAfter) {
    await (timeline.get().hasAfter ? timeline.loadAfter() : timeline.loadBefore());
    await ann.settle();
  }
  return server.queries.splice(0).filter((query) => query.includes("/messages?")).length;
}

function connect(): void {
  const lastSeqOf = (roomId: string) => server.messages(roomId).length;
  ann = new Reader(server, { store, skipReplies: true, lastSeqOf });
}

beforeEach(async () => {
  server = await startServer();
  server.room("r1", "ann", "bob");
  post(ROOT);
  store = new MemoryTimelineStore();
});

describe("a room that ends with 10,000 replies", () => {
  beforeEach(() => {
    reply(REPLIES);
    connect();
  });

  it.each([undefined, 20, 5_000])(
    "should open at %s and then follow live messages",
    async (from) => {
      const timeline = ann.show("r1", from);
      expect(await fill(timeline)).toBe(2);
      const added = post(1);
      expect(await fill(timeline)).toBe(0);
      expect(shown(timeline)).toEqual([...upTo(ROOT), ...added]);
    },
  );

  it.each([undefined, 20])("should reopen without a request after opening at %s", async (from) => {
    await fill(ann.show("r1", from));
    await ann.reconnect();
    const timeline = ann.show("r1");
    expect(await fill(timeline)).toBe(0);
    expect(shown(timeline)).toEqual(upTo(ROOT));
  });

  it.each([undefined, 20])(
    "should store only consecutive messages after opening at %s",
    async (from) => {
      await fill(ann.show("r1", from));
      ann.close();
      const stored = store.rooms.get("r1")?.messages.map(({ seq }) => seq) ?? [];
      expect(stored).toEqual(stored.map((_, i) => (stored[0] ?? 0) + i));
      connect();
      const timeline = ann.show("r1");
      expect(await fill(timeline)).toBeLessThanOrEqual(3);
      expect(shown(timeline)).toEqual(upTo(ROOT));
    },
  );

  it("should apply changes on both sides of the run", async () => {
    const [last = 0] = post(1);
    const timeline = ann.show("r1");
    await fill(timeline);
    for (const seq of [5, 100, last]) {
      server.change("r1", (room) => room.edit(seq, "edited"));
    }
    await ann.settle();
    const edited = timeline.get().messages.filter(({ content }) => content === "edited");
    expect(edited.map(({ seq }) => seq)).toEqual([5, last]);
  });

  it("should still load a skipped reply, and the thread", async () => {
    const timeline = ann.show("r1", 20);
    await fill(timeline);
    const thread = new Thread(ann.cache, "r1", ROOT);
    await ann.settle();
    expect(thread.get().messages.at(-1)?.seq).toBe(ROOT + REPLIES);
    thread.close();
    await timeline.loadAround(5_000);
    expect(timeline.get().messages.map(({ seq }) => seq)).toContain(5_000);
  });
});

it("should scroll back over 10,000 replies", async () => {
  reply(REPLIES);
  const added = post(60);
  connect();
  const timeline = ann.show("r1");
  expect(await fill(timeline)).toBeLessThanOrEqual(3);
  expect(shown(timeline)).toEqual([...upTo(ROOT), ...added]);
});

it.each([ROOT - 1, ROOT])(
  "should pass 10,000 replies after a reconnect while reading %i",
  async (seq) => {
    connect();
    const timeline = ann.show("r1");
    await fill(timeline);
    timeline.reading(seq);
    await ann.reconnect(() => reply(REPLIES));
    expect(await fill(timeline)).toBeLessThanOrEqual(3);
    const added = post(1);
    await ann.settle();
    expect(shown(timeline)).toEqual([...upTo(ROOT), ...added]);
  },
);
