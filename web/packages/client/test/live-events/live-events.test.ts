import { beforeEach, describe, expect, it } from "vitest";
import { type LiveEvent, liveEvents } from "../../src/index.js";
import { startServer, TestClient, until, upTo } from "../fake/harness.js";
import type { FakeServer } from "../fake/server.js";

let server: FakeServer;

beforeEach(async () => {
  server = await startServer();
  server.room("r1", "ann", "bob");
  server.room("r2", "ann", "bob");
});

async function join(userId: string) {
  const testClient = await new TestClient(server, userId).online();
  return {
    ...testClient,
    ear: testClient,
    client: testClient.client,
    events: liveEvents(testClient.client),
  };
}

/** Returns a listener that records a short form of each event, except watcher counts. */
function listener() {
  const received: string[] = [];
  const onEvent = ({ name, data, missed }: LiveEvent) => {
    if (name !== "watchers") {
      received.push(`${name} ${JSON.stringify(data)}${missed ? ` after ${missed}` : ""}`);
    }
  };
  return { received, onEvent };
}

/** Returns the room lists that the client's newest connection has sent. */
const lists = () =>
  server.history
    .at(-1)
    ?.of("watch")
    .map((frame) => frame["room_ids"]);
const isWatched = (...roomIds: string[]) =>
  until(() => expect(server.history.at(-1)?.watchedRooms).toEqual(roomIds));

describe("watching live events", () => {
  it("should deliver own and other users' events in order, with the sender", async () => {
    const ann = await join("ann");
    const bob = await join("bob");
    const received: LiveEvent[] = [];
    ann.events.watch("r1", (event) => received.push(event));
    await until(() => expect(received).toEqual([{ roomId: "r1", name: "watchers", data: 1 }]));

    expect(bob.events.send("r1", "heart", { skin_tone: 3 })).toBe(true);
    bob.events.send("r2", "heart", 0);
    bob.events.send("r1", "heart", [1]);
    await until(() => expect(received).toHaveLength(3));
    ann.events.send("r1", "heart", null, { keep: "last" });
    await until(() => expect(received).toHaveLength(4));

    expect(received[1]).toEqual({
      roomId: "r1",
      name: "heart",
      data: { skin_tone: 3 },
      userId: "bob",
      from: "session-1",
      timestamp: expect.any(String),
    });
    expect(received[2]?.data).toEqual([1]);
    expect(received[3]).toMatchObject({ data: null, keep: "last", userId: "ann" });
  });

  it("should share one room list among all listeners of a connection", async () => {
    const ann = await join("ann");
    expect(liveEvents(ann.client)).toBe(ann.events);
    const one = listener();
    const other = listener();
    const watches = [ann.events.watch("r1", one.onEvent), ann.events.watch("r1", other.onEvent)];
    ann.events.watch("r2", one.onEvent);
    await isWatched("r1", "r2");
    expect(lists()).toEqual([["r1", "r2"]]);

    watches[0]?.end();
    watches[0]?.end();
    server.events.publish({ room_id: "r1", name: "goal", data: 1 });
    server.events.publish({ room_id: "r2", name: "goal", data: 2 });
    await until(() => expect(one.received).toEqual(["goal 2"]));
    expect(other.received).toEqual(["goal 1"]);

    watches[1]?.end();
    await isWatched("r2");
  });

  it("should replay only retained values to a later listener", async () => {
    const ann = await join("ann");
    const bob = await join("bob");
    const first = listener();
    ann.events.watch("r1", first.onEvent);
    await until(() => expect(server.history[0]?.watchedRooms).toEqual(["r1"]));
    bob.events.send("r1", "price", 1, { keep: "last" });
    bob.events.send("r1", "cursor", 7, { keep: "here" });
    ann.events.send("r1", "cursor", 8, { keep: "here" });
    bob.events.send("r1", "heart", 1);
    bob.events.send("r1", "price", 2, { keep: "last" });
    await until(() => expect(first.received).toHaveLength(5));

    const later = listener();
    ann.events.watch("r1", later.onEvent);
    await until(() => expect(later.received).toHaveLength(3));
    expect(later.received.toSorted()).toEqual(["cursor 7", "cursor 8", "price 2"]);

    bob.client.close();
    await until(() => expect(later.received.at(-1)).toBe("cursor null"));
    const last = listener();
    ann.events.watch("r1", last.onEvent);
    await until(() => expect(last.received.toSorted()).toEqual(["cursor 8", "price 2"]));
  });

  it("should keep retained values when one watch replaces another", async () => {
    const ann = await join("ann");
    const first = listener();
    const watch = ann.events.watch("r1", first.onEvent);
    server.events.publish({ room_id: "r1", name: "price", data: 1, keep: "last" });
    await until(() => expect(first.received).toEqual(["price 1"]));

    watch.end();
    const next = listener();
    ann.events.watch("r1", next.onEvent);
    await until(() => expect(next.received).toEqual(["price 1"]));
    ann.events.watch("r2", next.onEvent);
    await isWatched("r1", "r2");
    expect(lists()).toEqual([["r1"], ["r1", "r2"]]);
    ann.events.send("r2", "end", 0);
    await until(() => expect(next.received).toEqual(["price 1", "end 0"]));
  });

  it("should resume after a reconnect and report removed values", async () => {
    const ann = await join("ann");
    const { received, onEvent } = listener();
    ann.events.watch("r1", onEvent);
    server.events.publish({ room_id: "r1", name: "price", data: 1, keep: "last" });
    server.events.publish({ room_id: "r1", name: "score", data: 5, keep: "last" });
    await until(() => expect(received).toHaveLength(2));

    server.faults.refuseUpgrade = () => true;
    server.closeAll(1012);
    await until(() => expect(server.connections.size).toBe(0));
    server.events.expireAll();
    server.events.publish({ room_id: "r1", name: "price", data: 2, keep: "last" });
    server.events.publish({ room_id: "r1", name: "goal", data: 1 });
    server.faults.refuseUpgrade = () => false;

    await until(() => expect(received.slice(2)).toEqual(["price 2", "score null"]));
  });

  it("should report the number of dropped events once", async () => {
    const ann = await join("ann");
    const { received, onEvent } = listener();
    ann.events.watch("r1", onEvent);
    await isWatched("r1");
    const price = {
      type: "event",
      room_id: "r1",
      name: "price",
      data: 3,
      keep: "last",
      missed: 12,
    };
    server.only.send(price);
    await until(() => expect(received).toEqual(["price 3 after 12"]));

    const later = listener();
    ann.events.watch("r1", later.onEvent);
    await until(() => expect(later.received).toEqual(["price 3"]));
  });

  it("should report a rejection to the watcher, and retry when the user joins the room", async () => {
    const ann = await join("ann");
    const { onEvent } = listener();
    const refusals: unknown[] = [];
    server.room("r3", "bob");
    ann.events.watch("r3", onEvent, (refusal) => refusals.push(refusal));
    ann.events.watch("r1", onEvent);
    await until(() => expect(refusals).toHaveLength(1));
    expect(refusals).toMatchObject([{ code: "not_found", name: undefined }]);
    await isWatched("r1");

    ann.events.watch("r4", onEvent);
    await until(() => expect(ann.errors).toHaveLength(1));
    expect(ann.errors[0]?.cause).toMatchObject({ name: "RefusedError", code: "not_found" });
    expect(refusals).toHaveLength(1);

    server.room("r3", "ann", "bob");
    server.toRoom("r3", { type: "room", room_id: "r3", change: "added", last_seq: 0 });
    await isWatched("r1", "r3");
  });

  it("should limit the number of rooms, and survive a listener that throws", async () => {
    const ann = await join("ann");
    for (const i of upTo(99)) {
      ann.events.watch(
        `room${i}`,
        () => {},
        () => {},
      );
    }
    const { received, onEvent } = listener();
    ann.events.watch("r1", ({ name }) => {
      throw new Error(`cannot take ${name}`);
    });
    ann.events.watch("r1", onEvent);
    expect(() => ann.events.watch("r2", onEvent)).toThrow("at most 100 rooms");
    await isWatched("r1");
    server.events.publish({ room_id: "r1", name: "goal", data: 1 });
    await until(() => expect(received).toEqual(["goal 1"]));
    expect(ann.errors.map((error) => error.message)).toContain("cannot take goal");
  });
});

describe("sending an event", () => {
  it("should drop events while offline, except `here` values", async () => {
    const ann = await join("ann");
    const bob = await join("bob");
    const { received, onEvent } = listener();
    bob.events.watch("r1", onEvent);
    await isWatched("r1");
    ann.events.send("r1", "cursor", 1, { keep: "here" });
    ann.events.send("r1", "typed", "a", { keep: "here" });
    ann.events.send("r1", "price", 1, { keep: "last" });
    await until(() => expect(received).toHaveLength(3));

    server.faults.refuseUpgrade = () => true;
    server.history[0]?.close(1012);
    await until(() => expect(received.slice(3)).toEqual(["cursor null", "typed null"]));
    await until(() => expect(ann.ear.status).toBe("waiting"));
    expect(ann.events.send("r1", "heart", 1)).toBe(false);
    expect(ann.events.send("r1", "price", 2, { keep: "last" })).toBe(false);
    expect(ann.events.send("r1", "cursor", 2, { keep: "here" })).toBe(false);
    ann.events.send("r1", "cursor", 3, { keep: "here" });
    ann.events.send("r1", "typed", null, { keep: "here" });
    server.faults.refuseUpgrade = () => false;

    await until(() => expect(received.slice(5)).toEqual(["cursor 3"]));
    await ann.ear.online();
    ann.events.send("r1", "end", 0);
    await until(() => expect(received.slice(5)).toEqual(["cursor 3", "end 0"]));
  });

  it("should report rejections, and resend only transiently rejected `here` values", async () => {
    const ann = await join("ann");
    const refusals: unknown[] = [];
    const { received, onEvent } = listener();
    ann.events.watch("r1", onEvent, ({ code, name }) => refusals.push(`${name} ${code}`));
    await isWatched("r1");
    let refused = 0;
    server.faults.incoming = ({ type }) =>
      type === "event" && refused++ < 2 ? { error: "rate_limited", retryAfterMs: 20 } : "take";
    ann.events.send("r1", "heart", 1);
    ann.events.send("r1", "cursor", 2, { keep: "here" });
    await until(() => expect(received).toEqual(["cursor 2"]));
    expect(refusals).toEqual(["heart rate_limited"]);

    server.faults.incoming = ({ type }) => (type === "event" ? { error: "not_allowed" } : "take");
    ann.events.send("r1", "cursor", 3, { keep: "here" });
    ann.events.send("r2", "price", 4);
    await until(() => expect(refusals).toEqual(["heart rate_limited", "cursor not_allowed"]));
    await until(() => expect(ann.errors[0]?.message).toContain("price"));
    server.faults.incoming = () => "take";
    server.closeAll(1012);
    await until(() => expect(server.history).toHaveLength(2));
    await isWatched("r1");
    ann.events.send("r1", "end", 0);
    await until(() => expect(received.at(-1)).toBe("end 0"));
    expect(server.only.of("event")).toHaveLength(1);
  });

  it("should reject oversized data locally", async () => {
    const ann = await join("ann");
    expect(() => ann.events.send("r1", "cursor", "a".repeat(70_000), { keep: "here" })).toThrow(
      "too_large",
    );
    expect(server.only.of("event")).toEqual([]);
  });
});
