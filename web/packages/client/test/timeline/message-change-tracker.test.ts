import { beforeEach, describe, expect, it } from "vitest";
import { Random } from "../../../../testing/random.js";
import { ChangeFeed, type ChangesFrame } from "../../src/changes/change-feed.js";
import type { ChangePage, ChangeRange, Message, Timeline } from "../../src/index.js";
import { MessageChangeTracker } from "../../src/timeline/message-change-tracker.js";
import { elapse } from "../fake/clock.js";
import { atEnd, startServer, TestClient, until } from "../fake/harness.js";
import type { FakeServer, OutboundFault } from "../fake/server.js";

const ROOM = "r1";
const REACTIONS = ["👍", "了解", "🎉"];
let server: FakeServer;

beforeEach(async () => {
  server = await startServer();
  server.room(ROOM, "ann", "bob");
});

function write(count: number): void {
  for (let i = 0; i < count; i++) {
    server.append(ROOM, "bob", crypto.randomUUID(), "old");
  }
}

async function open(testClient: TestClient): Promise<Timeline> {
  const timeline = testClient.client.timeline(ROOM);
  atEnd(() => timeline.close());
  await until(() => expect(timeline.get().status).toBe("ready"));
  return timeline;
}

/** Returns the query strings of the requests for changes. */
const reads = () =>
  server.queries.filter((url) => url.includes("/changes")).map((url) => url.replace(/^[^?]*/, ""));

const at = (timeline: Timeline, seq: number) =>
  timeline.get().messages.find((message) => message.seq === seq);

/** Fetches the timeline's messages from the server again. */
async function fresh(testClient: TestClient, timeline: Timeline): Promise<readonly Message[]> {
  const afterSeq = (timeline.get().messages[0]?.seq ?? 1) - 1;
  return (await testClient.client.api.messages(ROOM, { afterSeq, limit: 200 })).messages;
}

describe("message changes in a timeline", () => {
  it("should apply edits and deletions", async () => {
    write(3);
    const timeline = await open(await new TestClient(server, "ann").online());
    const [first] = timeline.get().messages;

    server.change(ROOM, (room) => room.edit(2, "new"));
    await until(() => expect(at(timeline, 2)).toMatchObject({ content: "new", rev: 1 }));
    expect(at(timeline, 1)).toBe(first);

    server.change(ROOM, (room) => room.delete(2));
    await until(() => expect(at(timeline, 2)?.messageType).toBe("deleted"));
  });

  it("should apply a bot's updates of buttons and blocks", async () => {
    write(2);
    const timeline = await open(await new TestClient(server, "ann").online());
    const labels = () => at(timeline, 1)?.buttons?.map(({ label }) => label);

    server.change(ROOM, (room) => room.botUpdate(1, "Deploy?", "Yes", "No"));
    await until(() => expect(labels()).toEqual(["Yes", "No"]));

    server.change(ROOM, (room) => room.botUpdate(1, "Deploying", "Stop"));
    await until(() => expect(labels()).toEqual(["Stop"]));
    expect(at(timeline, 1)?.blocks).toMatchObject([{ elements: [{ accessibilityLabel: "Stop" }] }]);

    server.change(ROOM, (room) => room.delete(1));
    await until(() => expect(at(timeline, 1)?.messageType).toBe("deleted"));
    expect(labels()).toBeUndefined();
    expect(at(timeline, 1)?.blocks).toBeUndefined();
  });

  it("should preserve which reactions are the user's", async () => {
    write(1);
    const timeline = await open(await new TestClient(server, "ann").online());
    const mine = () => at(timeline, 1)?.reactions?.map((one) => [one.reaction, one.mine]);

    server.change(ROOM, (room) => room.react(1, "ann", "👍"));
    server.change(ROOM, (room) => room.react(1, "bob", "了解"));

    await until(() =>
      expect(mine()).toEqual([
        ["👍", true],
        ["了解", false],
      ]),
    );
  });

  it("should fetch lost changes, starting at the oldest loaded message", async () => {
    write(60);
    const ann = await new TestClient(server, "ann").online();
    const timeline = await open(ann);
    server.faults.outgoing = (frame) => (frame.type === "changes" ? "lose" : "pass");
    server.change(ROOM, (room) => room.edit(20, "one"));
    server.faults.outgoing = () => "pass";
    server.change(ROOM, (room) => room.edit(21, "two"));

    await until(() => expect(at(timeline, 20)?.content).toBe("one"));
    expect(at(timeline, 21)?.content).toBe("two");
    expect(reads()).toEqual(["?after_rev=0&min_seq=11&limit=200"]);
  });

  it("should fetch changes made while offline, and make no other requests", async () => {
    write(3);
    const timeline = await open(await new TestClient(server, "ann").online());
    server.closeAll(1012);
    server.change(ROOM, (room) => room.edit(1, "meanwhile"));
    await until(() => expect(at(timeline, 1)?.content).toBe("meanwhile"));
    expect(reads()).toHaveLength(1);

    server.closeAll(1012);
    await until(() => expect(server.history).toHaveLength(3));
    await until(() => expect(server.only.userId).toBe("ann"));
    server.change(ROOM, (room) => room.edit(1, "again"));
    await until(() => expect(at(timeline, 1)?.content).toBe("again"));
    expect(reads()).toHaveLength(1);
  });

  it("should reload after a restore from backup", async () => {
    write(3);
    const timeline = await open(await new TestClient(server, "ann").online());
    server.change(ROOM, (room) => room.edit(1, "lost"));
    await until(() => expect(at(timeline, 1)?.rev).toBe(1));
    server.restore(ROOM, 3);
    server.append(ROOM, "bob", crypto.randomUUID(), "new");
    server.closeAll(1012);
    await until(() => expect(at(timeline, 4)?.content).toBe("new"));
    await until(() => expect(at(timeline, 1)?.rev).toBeUndefined());
    server.change(ROOM, (room) => room.edit(2, "after it"));
    await until(() => expect(at(timeline, 2)?.content).toBe("after it"));
  });
});

describe("paged changes", () => {
  // Pushed changes lack the `mine` flags of a message that the first page omitted.
  it("should not be interleaved with pushed changes", async () => {
    const feed = new ChangeFeed();
    const applied: string[] = [];
    const requested: (number | undefined)[] = [];
    const responders: ((page: ChangePage) => void)[] = [];
    const tracker = new MessageChangeTracker(feed, ROOM, {
      first: () => 1,
      replace: (states) => applied.push(...states.map(({ content }) => content)),
      reload: () => {},
      since: ({ afterRev }: ChangeRange) => {
        requested.push(afterRev);
        return new Promise((resolve) => responders.push(resolve));
      },
    });
    atEnd(() => tracker.close());
    const state = (content: string) => [{ content } as Message];
    const pushed = (afterRev: number, rev: number, content: string): ChangesFrame => ({
      type: "changes",
      roomId: ROOM,
      afterRev,
      rev,
      messages: state(content),
    });

    tracker.reset(0);
    feed.changed(pushed(150, 201, "a jump"));
    responders[0]?.({ messages: state("first page"), rev: 200, hasMore: true });
    await until(() => expect(requested).toEqual([0, 200]));
    feed.changed(pushed(199, 202, "between"));
    responders[1]?.({ messages: state("second page"), rev: 202, hasMore: false });
    await until(() => expect(applied).toEqual(["first page", "second page"]));
    feed.changed(pushed(202, 203, "live"));

    expect(applied).toEqual(["first page", "second page", "live"]);
    expect(requested).toHaveLength(2);
  });
});

describe("a loaded page with all changes applied", () => {
  it.each(Array.from({ length: 12 }, (_, seed) => seed))(
    "should equal a fresh page despite lost, late and duplicate frames (seed %i)",
    async (seed) => {
      const random = new Random(seed);
      write(120);
      const ann = await new TestClient(server, "ann").online();
      const [timeline, other] = [await open(ann), await open(ann)];
      server.faults.outgoing = (frame): OutboundFault => {
        if (frame.type === "welcome" || random.chance(0.5)) {
          return "pass";
        }
        // The server never sends a message after its changes.
        const late = frame.type === "message" ? "lose" : { delayMs: random.below(30) };
        return random.pick(["lose", "twice", late]);
      };

      for (let i = 0; i < 150; i++) {
        const seq = 1 + random.below(server.messages(ROOM).length);
        const who = random.pick(["ann", "bob"]);
        const action = random.below(20);
        if (action === 0) {
          void timeline.loadBefore();
        } else if (action === 1) {
          server.closeAll(1012);
        } else if (action < 5) {
          server.post(ROOM, "bob", "live");
        } else if (action < 15) {
          server.change(ROOM, (room) => room.react(seq, who, random.pick(REACTIONS)));
        } else if (action < 19) {
          server.change(ROOM, (room) => room.edit(seq, `edit ${i}`));
        } else {
          server.change(ROOM, (room) => room.delete(seq));
        }
        if (random.chance(0.3)) {
          await elapse(random.below(8));
        }
      }
      server.faults.outgoing = () => "pass";
      // A final message and change reveal any frames that were lost at the end.
      server.post(ROOM, "bob", "live");
      server.change(ROOM, (room) => room.react(1, "bob", "👀"));

      for (const one of [timeline, other]) {
        await until(async () => expect(one.get().messages).toEqual(await fresh(ann, one)));
      }
    },
  );
});
