import { beforeEach, describe, expect, it } from "vitest";
import { type LiveEvent, liveEvents } from "../../src/index.js";
import { Ear, startServer, until, upTo } from "../fake/harness.js";
import type { FakeServer } from "../fake/server.js";

let server: FakeServer;

beforeEach(async () => {
  server = await startServer();
  server.room("r1", "ann", "bob");
  server.room("r2", "ann", "bob");
});

async function join(userId: string) {
  const ear = await new Ear(server, userId).online();
  return { ...ear, ear, client: ear.client, events: liveEvents(ear.client) };
}

/** What a listener hears, in short, without the number of who watches. */
function listener() {
  const heard: string[] = [];
  const hear = ({ name, data, missed }: LiveEvent) => {
    if (name !== "watchers") {
      heard.push(`${name} ${JSON.stringify(data)}${missed ? ` after ${missed}` : ""}`);
    }
  };
  return { heard, hear };
}

/** Lists of rooms that the newest connection of a client has sent. */
const lists = () =>
  server.history
    .at(-1)
    ?.of("watch")
    .map((frame) => frame["room_ids"]);
const isWatched = (...roomIds: string[]) =>
  until(() => expect(server.history.at(-1)?.watchedRooms).toEqual(roomIds));

describe("watching", () => {
  it("should bring what others and oneself send, in order, with who sent it", async () => {
    const ann = await join("ann");
    const bob = await join("bob");
    const heard: LiveEvent[] = [];
    ann.events.watch("r1", (event) => heard.push(event));
    await until(() => expect(heard).toEqual([{ roomId: "r1", name: "watchers", data: 1 }]));

    expect(bob.events.send("r1", "heart", { skin_tone: 3 })).toBe(true);
    bob.events.send("r2", "heart", 0);
    bob.events.send("r1", "heart", [1]);
    await until(() => expect(heard).toHaveLength(3));
    ann.events.send("r1", "heart", null, { keep: "last" });
    await until(() => expect(heard).toHaveLength(4));

    expect(heard[1]).toEqual({
      roomId: "r1",
      name: "heart",
      data: { skin_tone: 3 },
      userId: "bob",
      from: "session-1",
      timestamp: expect.any(String),
    });
    expect(heard[2]?.data).toEqual([1]);
    expect(heard[3]).toMatchObject({ data: null, keep: "last", userId: "ann" });
  });

  it("should be one list of the connection, which parts of a page share", async () => {
    const ann = await join("ann");
    expect(liveEvents(ann.client)).toBe(ann.events);
    const one = listener();
    const other = listener();
    const watches = [ann.events.watch("r1", one.hear), ann.events.watch("r1", other.hear)];
    ann.events.watch("r2", one.hear);
    await isWatched("r1", "r2");
    expect(lists()).toEqual([["r1", "r2"]]);

    watches[0]?.end();
    watches[0]?.end();
    server.events.tell({ room_id: "r1", name: "goal", data: 1 });
    server.events.tell({ room_id: "r2", name: "goal", data: 2 });
    await until(() => expect(one.heard).toEqual(["goal 2"]));
    expect(other.heard).toEqual(["goal 1"]);

    watches[1]?.end();
    await isWatched("r2");
  });

  it("should tell a later listener what is kept, and nothing that has passed", async () => {
    const ann = await join("ann");
    const bob = await join("bob");
    const first = listener();
    ann.events.watch("r1", first.hear);
    await until(() => expect(server.history[0]?.watchedRooms).toEqual(["r1"]));
    bob.events.send("r1", "price", 1, { keep: "last" });
    bob.events.send("r1", "cursor", 7, { keep: "here" });
    ann.events.send("r1", "cursor", 8, { keep: "here" });
    bob.events.send("r1", "heart", 1);
    bob.events.send("r1", "price", 2, { keep: "last" });
    await until(() => expect(first.heard).toHaveLength(5));

    const later = listener();
    ann.events.watch("r1", later.hear);
    await until(() => expect(later.heard).toHaveLength(3));
    expect(later.heard.toSorted()).toEqual(["cursor 7", "cursor 8", "price 2"]);

    bob.client.close();
    await until(() => expect(later.heard.at(-1)).toBe("cursor null"));
    const last = listener();
    ann.events.watch("r1", last.hear);
    await until(() => expect(last.heard.toSorted()).toEqual(["cursor 8", "price 2"]));
  });

  it("should keep what is known when one watch ends as another begins", async () => {
    const ann = await join("ann");
    const first = listener();
    const watch = ann.events.watch("r1", first.hear);
    server.events.tell({ room_id: "r1", name: "price", data: 1, keep: "last" });
    await until(() => expect(first.heard).toEqual(["price 1"]));

    watch.end();
    const next = listener();
    ann.events.watch("r1", next.hear);
    await until(() => expect(next.heard).toEqual(["price 1"]));
    ann.events.watch("r2", next.hear);
    await isWatched("r1", "r2");
    expect(lists()).toEqual([["r1"], ["r1", "r2"]]);
    ann.events.send("r2", "end", 0);
    await until(() => expect(next.heard).toEqual(["price 1", "end 0"]));
  });

  it("should go on after a reconnect, and tell what went meanwhile", async () => {
    const ann = await join("ann");
    const { heard, hear } = listener();
    ann.events.watch("r1", hear);
    server.events.tell({ room_id: "r1", name: "price", data: 1, keep: "last" });
    server.events.tell({ room_id: "r1", name: "score", data: 5, keep: "last" });
    await until(() => expect(heard).toHaveLength(2));

    server.faults.refuseUpgrade = () => true;
    server.closeAll(1012);
    await until(() => expect(server.connections.size).toBe(0));
    server.events.forget();
    server.events.tell({ room_id: "r1", name: "price", data: 2, keep: "last" });
    server.events.tell({ room_id: "r1", name: "goal", data: 1 });
    server.faults.refuseUpgrade = () => false;

    await until(() => expect(heard.slice(2)).toEqual(["price 2", "score null"]));
  });

  it("should tell how many events were left out, once", async () => {
    const ann = await join("ann");
    const { heard, hear } = listener();
    ann.events.watch("r1", hear);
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
    await until(() => expect(heard).toEqual(["price 3 after 12"]));

    const later = listener();
    ann.events.watch("r1", later.hear);
    await until(() => expect(later.heard).toEqual(["price 3"]));
  });

  it("should say why not, to who asked, and try again when the user is in the room", async () => {
    const ann = await join("ann");
    const { hear } = listener();
    const refusals: unknown[] = [];
    server.room("r3", "bob");
    ann.events.watch("r3", hear, (refusal) => refusals.push(refusal));
    ann.events.watch("r1", hear);
    await until(() => expect(refusals).toHaveLength(1));
    expect(refusals).toMatchObject([{ code: "not_found", name: undefined }]);
    await isWatched("r1");

    ann.events.watch("r4", hear);
    await until(() => expect(ann.errors).toHaveLength(1));
    expect(ann.errors[0]?.cause).toMatchObject({ name: "RefusedError", code: "not_found" });
    expect(refusals).toHaveLength(1);

    server.room("r3", "ann", "bob");
    server.toRoom("r3", { type: "room", room_id: "r3", change: "added", last_seq: 0 });
    await isWatched("r1", "r3");
  });

  it("should have a limit, and go on when a listener throws", async () => {
    const ann = await join("ann");
    for (const i of upTo(99)) {
      ann.events.watch(
        `room${i}`,
        () => {},
        () => {},
      );
    }
    const { heard, hear } = listener();
    ann.events.watch("r1", ({ name }) => {
      throw new Error(`cannot take ${name}`);
    });
    ann.events.watch("r1", hear);
    expect(() => ann.events.watch("r2", hear)).toThrow("at most 100 rooms");
    await isWatched("r1");
    server.events.tell({ room_id: "r1", name: "goal", data: 1 });
    await until(() => expect(heard).toEqual(["goal 1"]));
    expect(ann.errors.map((error) => error.message)).toContain("cannot take goal");
  });
});

describe("sending an event", () => {
  it("should be in vain without a connection, but for what is here", async () => {
    const ann = await join("ann");
    const bob = await join("bob");
    const { heard, hear } = listener();
    bob.events.watch("r1", hear);
    await isWatched("r1");
    ann.events.send("r1", "cursor", 1, { keep: "here" });
    ann.events.send("r1", "typed", "a", { keep: "here" });
    ann.events.send("r1", "price", 1, { keep: "last" });
    await until(() => expect(heard).toHaveLength(3));

    server.faults.refuseUpgrade = () => true;
    server.history[0]?.close(1012);
    await until(() => expect(heard.slice(3)).toEqual(["cursor null", "typed null"]));
    await until(() => expect(ann.ear.status).toBe("waiting"));
    expect(ann.events.send("r1", "heart", 1)).toBe(false);
    expect(ann.events.send("r1", "price", 2, { keep: "last" })).toBe(false);
    expect(ann.events.send("r1", "cursor", 2, { keep: "here" })).toBe(false);
    ann.events.send("r1", "cursor", 3, { keep: "here" });
    ann.events.send("r1", "typed", null, { keep: "here" });
    server.faults.refuseUpgrade = () => false;

    await until(() => expect(heard.slice(5)).toEqual(["cursor 3"]));
    await ann.ear.online();
    ann.events.send("r1", "end", 0);
    await until(() => expect(heard.slice(5)).toEqual(["cursor 3", "end 0"]));
  });

  it("should say why it was refused, and repeat only what is here and refused for now", async () => {
    const ann = await join("ann");
    const refusals: unknown[] = [];
    const { heard, hear } = listener();
    ann.events.watch("r1", hear, ({ code, name }) => refusals.push(`${name} ${code}`));
    await isWatched("r1");
    let refused = 0;
    server.faults.incoming = ({ type }) =>
      type === "event" && refused++ < 2 ? { error: "rate_limited", retryAfterMs: 20 } : "take";
    ann.events.send("r1", "heart", 1);
    ann.events.send("r1", "cursor", 2, { keep: "here" });
    await until(() => expect(heard).toEqual(["cursor 2"]));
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
    await until(() => expect(heard.at(-1)).toBe("end 0"));
    expect(server.only.of("event")).toHaveLength(1);
  });

  it("should refuse by itself what would end the connection", async () => {
    const ann = await join("ann");
    expect(() => ann.events.send("r1", "cursor", "a".repeat(70_000), { keep: "here" })).toThrow(
      "too_large",
    );
    expect(server.only.of("event")).toEqual([]);
  });
});
