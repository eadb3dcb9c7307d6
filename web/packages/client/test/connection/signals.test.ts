import { beforeEach, describe, expect, it } from "vitest";
import type { Typing, UserPresence } from "../../src/index.js";
import { elapse } from "../fake/clock.js";
import { FAST, startServer, TestClient, until, upTo } from "../fake/harness.js";
import type { FakeServer } from "../fake/server.js";

let server: FakeServer;

beforeEach(async () => {
  server = await startServer();
  server.room("r1", "ann", "bob");
  server.room("r2", "ann", "bob");
});

describe("the state feature", () => {
  it("should be requested only if the application enables it", async () => {
    await new TestClient(server, "ann").online();
    expect(server.only.of("hello")[0]).not.toHaveProperty("features");
  });

  it("should deliver state frames as events", async () => {
    const ann = await new TestClient(server, "ann", { features: ["state"] }).online();
    const changes: unknown[] = [];
    ann.client.on("state", (change) => changes.push(change));
    expect(server.only.of("hello")[0]).toHaveProperty("features", ["state"]);
    server.only.send({ type: "state", changed: "mentions", room_id: "r1" });
    await until(() => expect(changes).toEqual([{ changed: "mentions", roomId: "r1" }]));
  });
});

describe("read markers", () => {
  it("should be sent immediately and then coalesced", async () => {
    const ann = await new TestClient(server, "ann").online();
    for (const seq of upTo(50)) {
      ann.client.read("r1", seq);
    }
    ann.client.read("r1", 3);
    await until(() => expect(server.reads.get("r1 ann")).toBe(50));
    expect(server.only.of("read").map((read) => read["seq"])).toEqual([1, 50]);
  });

  it("should be resent after a reconnect only if the server lacks them", async () => {
    const ann = await new TestClient(server, "ann").online();
    server.faults.incoming = (frame) =>
      frame.type === "read" && frame["room_id"] === "r2" ? "ignore" : "take";
    // The server stores the first marker, but the client learns that only from the next welcome.
    server.faults.outgoing = (frame) => (frame.type === "read" ? "lose" : "pass");
    ann.client.read("r1", 5);
    ann.client.read("r2", 7);
    await until(() => expect(server.only.of("read")).toHaveLength(2));
    server.faults.incoming = () => "take";
    server.closeAll(1012);
    await until(() => expect(server.reads.get("r2 ann")).toBe(7));
    await elapse(150);
    expect(server.only.of("read").map((read) => read["room_id"])).toEqual(["r2"]);
  });

  it("should be queued while offline", async () => {
    server.faults.refuseUpgrade = () => true;
    const ann = new TestClient(server, "ann");
    ann.client.read("r1", 5);
    server.faults.refuseUpgrade = () => false;
    await until(() => expect(server.reads.get("r1 ann")).toBe(5));
  });

  it("should not be resent for a room that the user has left", async () => {
    const ann = await new TestClient(server, "ann").online();
    ann.client.read("gone", 5);
    await until(() => expect(ann.errors).toHaveLength(1));
    expect(ann.errors[0]?.cause).toMatchObject({ name: "RefusedError", code: "not_member" });
    server.closeAll(1012);
    await until(() => expect(server.history).toHaveLength(2));
    await ann.online();
    await elapse(150);
    expect(server.only.of("read")).toEqual([]);
  });

  it("should not undo a markUnread from another device", async () => {
    const ann = await new TestClient(server, "ann").online();
    const marks: unknown[] = [];
    ann.client.on("unread", (mark) => marks.push(mark));
    // The server already has the marker, so it sends no `read` frame.
    server.faults.outgoing = (frame) => (frame.type === "read" ? "lose" : "pass");
    ann.client.read("r1", 5);
    await until(() => expect(server.reads.get("r1 ann")).toBe(5));
    server.reads.set("r1 ann", 2);
    server.only.send({ type: "unread", room_id: "r1", read_seq: 2, unread: 3 });
    await until(() => expect(marks).toEqual([{ roomId: "r1", readSeq: 2, unread: 3 }]));
    server.closeAll(1012);
    await until(() => expect(server.history).toHaveLength(2));
    await ann.online();
    await elapse(150);
    expect(server.only.of("read")).toEqual([]);
  });

  it("should keep messages read offline that precede a message marked unread", async () => {
    server.faults.refuseUpgrade = () => true;
    const ann = new TestClient(server, "ann");
    ann.client.read("r1", 5);
    ann.client.changes.markUnread({ roomId: "r1", seq: 4 }, 2);
    server.faults.refuseUpgrade = () => false;
    await until(() => expect(server.only.of("read").map((read) => read["seq"])).toEqual([3]));
  });

  it("should be resent after the server's retry delay", async () => {
    const ann = await new TestClient(server, "ann").online();
    let isFirst = true;
    server.faults.incoming = (frame) => {
      if (frame.type === "read" && isFirst) {
        isFirst = false;
        return { error: "rate_limited", retryAfterMs: 60 };
      }
      return "take";
    };
    ann.client.read("r1", 5);
    await until(() => expect(server.reads.get("r1 ann")).toBe(5));
    expect(ann.errors.map((error) => error.message)).toEqual([
      "server error rate_limited: because the test says so",
    ]);
  });
});

describe("delivery receipts", () => {
  it("should be sent for the newest message from another user in each room", async () => {
    const ann = await new TestClient(server, "ann").online();
    server.post("r1", "ann", "mine");
    server.post("r1", "bob", "one");
    await until(() => expect(server.only.of("delivered")).toHaveLength(1));
    server.post("r1", "bob", "two");
    server.post("r1", "bob", "three");
    await until(() => expect(server.only.of("delivered")).toHaveLength(2));
    expect(server.only.of("delivered").map((receipt) => receipt["seq"])).toEqual([2, 4]);
    ann.client.close();
  });

  it("should not be sent while the client is hidden", async () => {
    let isShown = false;
    const ann = await new TestClient(server, "ann", { isShown: () => isShown }).online();
    server.post("r1", "bob", "one");
    await until(() => expect(ann.messages).toHaveLength(1));
    isShown = true;
    server.post("r2", "bob", "two");
    await until(() => expect(server.only.of("delivered")).toHaveLength(1));
    expect(server.only.of("delivered")[0]).toMatchObject({ room_id: "r2", seq: 1 });
  });
});

describe("typing", () => {
  it("should be throttled and expire automatically", async () => {
    const ann = await new TestClient(server, "ann").online();
    const from = performance.now();
    for (let i = 0; i < 15; i++) {
      ann.client.typing("r1");
      await elapse(10);
    }
    await until(() => expect(server.only.of("typing").at(-1)?.["is_typing"]).toBe(false));
    const sent = server.only.of("typing").map((typing) => typing["is_typing"]);
    expect(sent.length).toBeGreaterThan(2);
    expect(sent.length).toBeLessThan(4 + (performance.now() - from) / FAST.typingRepeatMs);
  });

  it("should stop when the message is sent", async () => {
    const ann = await new TestClient(server, "ann").online();
    ann.client.typing("r1");
    ann.client.send("r1", "done");
    await until(() => expect(server.only.of("typing")).toHaveLength(2));
    expect(server.only.of("typing")[1]).toMatchObject({ room_id: "r1", is_typing: false });
  });

  it("of others should end when they say so, send, leave off, or cannot be heard", async () => {
    const ann = await new TestClient(server, "ann").online();
    const received: string[] = [];
    ann.client.on("typing", ({ userId, isTyping }: Typing) =>
      received.push(`${userId} ${isTyping}`),
    );
    const typing = (user_id: string, is_typing: boolean) =>
      server.only.send({ type: "typing", room_id: "r1", user_id, is_typing });
    const ends = async (times: number) => {
      const all = Array(times).fill(["bob true", "bob false"]).flat();
      await until(() => expect(received).toEqual(all));
    };
    typing("bob", true);
    typing("bob", true);
    typing("bob", false);
    await ends(1);
    typing("bob", true);
    server.post("r1", "bob", "hello");
    await ends(2);
    typing("bob", true);
    await ends(3);
    typing("bob", true);
    await until(() => expect(received).toHaveLength(7));
    server.closeAll(1012);
    await ends(4);
  });
});

describe("focus", () => {
  /** Returns the lists that the connection has received. The acked message follows all of them. */
  async function sentLists({ client }: TestClient) {
    await client.acked(client.send("r1", "marker").clientId);
    return server.only.of("focus").map((frame) => frame["room_ids"]);
  }

  it("should send each changed list, and the last one after a reconnect", async () => {
    const ann = new TestClient(server, "ann", { features: ["focus"] });
    ann.client.focus(["r1"]);
    await ann.online();
    ann.client.focus(["r1", "r1"]);
    ann.client.focus([]);
    ann.client.focus(["r2"]);
    expect(await sentLists(ann)).toEqual([["r1"], [], ["r2"]]);
    server.closeAll(1012);
    expect(await sentLists(ann)).toEqual([["r2"]]);
  });

  it.each([
    ["the application does not enable it", [], ["focus"]],
    ["the server does not accept it", ["focus"], []],
  ] as const)("should have no effect if %s", async (_, features, accepted) => {
    server.features = [...accepted];
    const ann = await new TestClient(server, "ann", { features }).online();
    const received: Typing[] = [];
    ann.client.on("typing", (typing) => received.push(typing));
    ann.client.focus(["r1"]);
    server.only.send({ type: "typing", room_id: "r2", user_id: "bob", is_typing: true });
    expect(await sentLists(ann)).toEqual([]);
    expect(received[0]).toEqual({ roomId: "r2", userId: "bob", isTyping: true });
  });

  it("should end the typing indicators of a room that leaves the focus", async () => {
    const ann = await new TestClient(server, "ann", { features: ["focus"] }).online();
    const received: string[] = [];
    ann.client.on("typing", ({ roomId, isTyping }) => received.push(`${roomId} ${isTyping}`));
    const typing = (room_id: string) =>
      server.only.send({ type: "typing", room_id, user_id: "bob", is_typing: true });
    ann.client.focus(["r1"]);
    typing("r1");
    await until(() => expect(received).toEqual(["r1 true"]));
    ann.client.focus(["r2"]);
    expect(received).toEqual(["r1 true", "r1 false"]);
    typing("r1"); // Sent before the server received the new list.
    typing("r2");
    await until(() => expect(received).toEqual(["r1 true", "r1 false", "r2 true"]));
  });

  it("should resend the list after a rate limit", async () => {
    const ann = await new TestClient(server, "ann", { features: ["focus"] }).online();
    ann.client.focus(["r1"]);
    server.only.send({ type: "error", code: "rate_limited", message: "", retry_after_ms: 20 });
    await until(() => expect(server.only.of("focus")).toHaveLength(2));
    expect(await sentLists(ann)).toEqual([["r1"], ["r1"]]);
  });

  it("should limit the number of rooms", async () => {
    const ann = await new TestClient(server, "ann", { features: ["focus"] }).online();
    const roomIds = upTo(11).map((n) => `r${n}`);
    ann.client.focus(roomIds);
    expect(await sentLists(ann)).toEqual([roomIds.slice(0, 10)]);
    expect(ann.errors).toHaveLength(1);
  });
});

describe("presence", () => {
  it("should resubscribe after a reconnect, but not for an unchanged list", async () => {
    const ann = await new TestClient(server, "ann").online();
    const received: UserPresence[] = [];
    ann.client.on("presence", (presence) => received.push(presence));
    ann.client.watchPresence(["bob", "cid"]);
    ann.client.watchPresence(["cid", "bob", "bob"]);
    await until(() => expect(received).toHaveLength(2));
    expect(received[0]).toEqual({ userId: "bob", status: "online", lastSeen: null });
    await elapse(150);
    expect(server.only.of("watch_presence")).toHaveLength(1);
    server.closeAll(1012);
    await until(() => expect(received).toHaveLength(4));
    ann.client.watchPresence([]);
    await until(() => expect(server.only.watched).toEqual([]));
  });

  it("should coalesce rapid changes and send the last list", async () => {
    const ann = await new TestClient(server, "ann").online();
    for (const i of upTo(20)) {
      ann.client.watchPresence(upTo(i).map((n) => `u${n}`));
    }
    await until(() => expect(server.only.watched).toHaveLength(20));
    expect(server.only.of("watch_presence").length).toBeLessThan(4);
  });

  it("should limit the number of watched users", async () => {
    const ann = await new TestClient(server, "ann").online();
    ann.client.watchPresence(upTo(1_500).map((n) => `u${n}`));
    await until(() => expect(server.only.watched).toHaveLength(1_000));
    expect(ann.errors).toHaveLength(1);
  });
});
