import { beforeEach, describe, expect, it } from "vitest";
import { MemoryOutboxStore, OutboxFullError, RefusedError } from "../../src/index.js";
import { startServer, TestClient, until } from "../fake/harness.js";
import type { FakeServer, Frame } from "../fake/server.js";

let server: FakeServer;

beforeEach(async () => {
  server = await startServer();
  server.room("r1", "ann", "bob");
  server.room("r2", "ann", "bob");
});

const contents = (roomId: string) => server.messages(roomId).map((message) => message.content);

describe("sending", () => {
  it("should confirm a message with its seq after queued, sent and acked", async () => {
    const ann = await new TestClient(server, "ann").online();
    const { clientId, state } = ann.client.send("r1", "hello");
    expect(state).toBe("queued");
    await ann.client.acked(clientId);
    await until(() => expect(ann.client.outbox.get()).toEqual([]));
    expect(ann.states(clientId)).toEqual(["queued", "sent", "acked", "confirmed"]);
    expect(ann.outbox.at(-1)).toMatchObject({ seq: 1, content: "hello" });
    expect(ann.messages[0]).toMatchObject({ clientId, seq: 1, userId: "ann" });
  });

  it("should queue messages while offline", async () => {
    server.faults.refuseUpgrade = () => true;
    const ann = new TestClient(server, "ann");
    for (const text of ["a", "b", "c"]) {
      ann.client.send("r1", text);
    }
    await until(() => expect(ann.status).toBe("waiting"));
    expect(ann.client.outbox.get().map((entry) => entry.state)).toEqual(Array(3).fill("queued"));
    server.faults.refuseUpgrade = () => false;
    await until(() => expect(contents("r1")).toEqual(["a", "b", "c"]));
  });

  it("should keep a poll, a confirmation request and a forward across a restart", async () => {
    const options = { outbox: new MemoryOutboxStore(), deviceId: "phone" };
    const extras = { poll: { options: ["a", "b"], anonymous: true }, confirm: true };
    server.faults.refuseUpgrade = () => true;
    const { client } = new TestClient(server, "ann", options);
    client.send("r1", "When?", extras);
    client.send("r2", "", { forward: { roomId: "r1", seq: 7 } });
    await client.kept();
    client.close();

    const frames: Frame[] = [];
    server.faults.incoming = (frame) => {
      frames.push(frame);
      return "take";
    };
    server.faults.refuseUpgrade = () => false;
    await new TestClient(server, "ann", options).online();
    await until(() => {
      expect(frames).toContainEqual(expect.objectContaining(extras));
      expect(frames).toContainEqual(
        expect.objectContaining({ forward: { room_id: "r1", seq: 7 } }),
      );
    });
  });

  it("should resend an unacknowledged message without duplicating it", async () => {
    const ann = await new TestClient(server, "ann").online();
    let attempts = 0;
    server.faults.incoming = (frame) => (frame.type === "send" && attempts++ < 2 ? "mute" : "take");
    const { clientId } = ann.client.send("r1", "hello");
    await ann.client.acked(clientId);
    expect(attempts).toBe(3);
    expect(contents("r1")).toEqual(["hello"]);
  });

  it("should resend in-flight messages after a reconnect", async () => {
    const ann = await new TestClient(server, "ann").online();
    let isFirst = true;
    server.faults.incoming = (frame) => {
      if (frame.type === "send" && isFirst) {
        isFirst = false;
        return { close: 1012 };
      }
      return "take";
    };
    const entry = ann.client.send("r1", "hello");
    await ann.client.acked(entry.clientId);
    await until(() => expect(ann.states(entry.clientId).at(-1)).toBe("confirmed"));
    expect(ann.states(entry.clientId).slice(0, 3)).toEqual(["queued", "sent", "queued"]);
  });

  it("should deduplicate by client id", async () => {
    const ann = await new TestClient(server, "ann").online();
    const clientId = "0190D3A1-0000-4000-8000-000000000001";
    const first = ann.client.send("r1", "once", { clientId });
    expect(ann.client.send("r1", "twice", { clientId })).toBe(first);
    await until(() => expect(contents("r1")).toEqual(["once"]));
    expect(first.clientId).toBe(clientId.toLowerCase());
  });

  it("should reject invalid messages locally", async () => {
    const ann = await new TestClient(server, "ann").online();
    for (const [content, code] of [
      ["", "bad_request"],
      ["a\0b", "bad_request"],
      ["\ud83d", "bad_request"],
      ["x".repeat(4_001), "too_large"],
    ] as const) {
      expect(() => ann.client.send("r1", content)).toThrowError(
        expect.objectContaining({ name: "RefusedError", code }),
      );
    }
    // The limit is 4,000 code points, regardless of the number of UTF-16 units.
    ann.client.send("r1", "😀".repeat(4_000));
    expect(() => ann.client.send("r1", "x", { messageType: "No" })).toThrow(RefusedError);
    expect(() => ann.client.send("r1", "x", { data: { a: "x".repeat(4_089) } })).toThrow("4096");
    // For other message types the limit is in bytes.
    ann.client.send("r1", "木".repeat(10_922), { messageType: "doc" });
    expect(() => ann.client.send("r1", "木".repeat(10_923), { messageType: "doc" })).toThrow(
      expect.objectContaining({ code: "too_large" }),
    );
    await until(() => expect(contents("r1")).toHaveLength(2));
  });

  it("should throw while the outbox is full, and accept messages once it drains", async () => {
    server.faults.incoming = (frame) => (frame.type === "send" ? "ignore" : "take");
    const ann = await new TestClient(server, "ann", { maxOutbox: 2 }).online();
    ann.client.send("r1", "a");
    ann.client.send("r1", "b");
    expect(() => ann.client.send("r1", "c")).toThrow(OutboxFullError);
    server.faults.incoming = () => "take";
    await until(() => expect(contents("r1")).toEqual(["a", "b"]));
    await until(() => expect(() => ann.client.send("r1", "c")).not.toThrow());
  });

  it("should have at most 32 messages in flight across all rooms", async () => {
    const rooms = Array.from({ length: 50 }, (_, i) => server.room(`many-${i}`, "ann"));
    server.faults.incoming = (frame) => (frame.type === "send" ? "ignore" : "take");
    const ann = await new TestClient(server, "ann", { timing: { ackTimeoutMs: 60_000 } }).online();
    for (const room of rooms) {
      ann.client.send(room, "hello");
    }
    await until(() => expect(server.only.of("send")).toHaveLength(32));
    expect(ann.client.outbox.get().filter((entry) => entry.state === "sent")).toHaveLength(32);
  });
});

describe("rejections", () => {
  it("should keep a room's order when the first message is rejected as busy", async () => {
    const ann = await new TestClient(server, "ann").online();
    const sentAt: number[] = [];
    let refusals = 2;
    server.faults.incoming = (frame) => {
      if (frame.type === "send" && frame["room_id"] === "r1") {
        sentAt.push(performance.now());
        if (refusals-- > 0) {
          return { error: "busy", reason: "disk_full", retryAfterMs: 60 };
        }
      }
      return "take";
    };
    for (const text of ["a", "b", "c"]) {
      ann.client.send("r1", text);
    }
    ann.client.send("r2", "not held back");
    await until(() => expect(contents("r2")).toHaveLength(1));
    expect(contents("r1")).toEqual([]);
    await until(() => expect(contents("r1")).toEqual(["a", "b", "c"]));
    expect(ann.outbox.find((entry) => entry.busyReason === "disk_full")).toMatchObject({
      content: "a",
      state: "queued",
    });
    const [first = 0, second = 0, third = 0] = sentAt;
    expect(Math.min(second - first, third - second)).toBeGreaterThanOrEqual(59);
  });

  it("should report the wait of slow mode and keep sending to other rooms", async () => {
    const ann = await new TestClient(server, "ann").online();
    const refusal = { code: "not_allowed", retryAfterMs: 3_600_000 };
    server.faults.incoming = (frame) =>
      frame.type === "send" && frame["room_id"] === "r1"
        ? { error: refusal.code, retryAfterMs: refusal.retryAfterMs }
        : "take";

    const { clientId } = ann.client.send("r1", "too soon");
    await expect(ann.client.acked(clientId)).rejects.toMatchObject(refusal);
    expect(ann.client.outbox.get()).toMatchObject([{ state: "refused", refusal }]);
    await ann.client.acked(ann.client.send("r2", "elsewhere").clientId);

    server.faults.incoming = () => "take";
    ann.client.retry(clientId);
    await until(() => expect(contents("r1")).toEqual(["too soon"]));
  });

  it("should pause all rooms when rate limited", async () => {
    const ann = await new TestClient(server, "ann").online();
    let isFirst = true;
    server.faults.incoming = (frame) => {
      if (frame.type === "send" && isFirst) {
        isFirst = false;
        return { error: "rate_limited", retryAfterMs: 100 };
      }
      return "take";
    };
    ann.client.send("r1", "a");
    await until(() => expect(isFirst).toBe(false));
    const refusedAt = performance.now();
    ann.client.send("r2", "b");
    await until(() => expect(contents("r2")).toEqual(["b"]));
    expect(performance.now() - refusedAt).toBeGreaterThan(80);
    await until(() => expect(contents("r1")).toEqual(["a"]));
  });

  it("should keep a rejected message until retry or discard, and send later ones", async () => {
    const ann = await new TestClient(server, "ann").online();
    server.faults.incoming = (frame) =>
      frame["content"] === "bad" ? { error: "bad_request" } : "take";
    const bad = ann.client.send("r1", "bad");
    const acked = ann.client.acked(bad.clientId);
    ann.client.send("r1", "good");
    await expect(acked).rejects.toMatchObject({ name: "RefusedError", code: "bad_request" });
    await until(() => expect(contents("r1")).toEqual(["good"]));
    await until(() =>
      expect(ann.client.outbox.get()).toMatchObject([
        { clientId: bad.clientId, state: "refused", refusal: { code: "bad_request" } },
      ]),
    );
    server.faults.incoming = () => "take";
    ann.client.retry(bad.clientId);
    await until(() => expect(contents("r1")).toEqual(["good", "bad"]));
    await until(() => expect(ann.client.outbox.get()).toEqual([]));
  });

  it("should handle a rejection that arrives after the ack", async () => {
    const ann = await new TestClient(server, "ann").online();
    server.faults.outgoing = (frame) => (frame.type === "message" ? "lose" : "pass");
    const { clientId } = ann.client.send("r1", "poison");
    await ann.client.acked(clientId);
    // A late error for a resend is ignored.
    server.only.send({ type: "error", code: "busy", message: "", client_id: clientId });
    server.only.send({ type: "error", code: "internal", message: "dead", client_id: clientId });
    await until(() => expect(ann.client.outbox.get()).toMatchObject([{ state: "refused" }]));
    expect(ann.states(clientId)).toEqual(["queued", "sent", "acked", "refused"]);
  });

  it("should keep an acked message that is rejected after the user was removed", async () => {
    const ann = await new TestClient(server, "ann").online();
    server.faults.outgoing = (frame) => (frame.type === "message" ? "lose" : "pass");
    const { clientId } = ann.client.send("r1", "last words");
    await ann.client.acked(clientId);
    server.only.send({ type: "room", room_id: "r1", change: "removed" });
    await until(() => expect(ann.client.outbox.get()).toEqual([]));
    server.only.send({ type: "error", code: "not_member", message: "", client_id: clientId });
    await until(() =>
      expect(ann.client.outbox.get()).toMatchObject([{ state: "refused", content: "last words" }]),
    );
  });

  it("should reject a message after repeated internal errors", async () => {
    const ann = await new TestClient(server, "ann").online();
    server.faults.incoming = (frame) => (frame.type === "send" ? { error: "internal" } : "take");
    const { clientId } = ann.client.send("r1", "hello");
    await expect(ann.client.acked(clientId)).rejects.toMatchObject({ code: "internal" });
    expect(server.only.of("send").length).toBeGreaterThan(3);
  });

  it("should discard a queued message but not an in-flight one", async () => {
    const ann = await new TestClient(server, "ann", { timing: { ackTimeoutMs: 60_000 } }).online();
    server.faults.incoming = (frame) => (frame.type === "send" ? "ignore" : "take");
    const first = ann.client.send("r1", "a");
    const second = ann.client.send("r1", "b");
    const acked = ann.client.acked(second.clientId);
    await until(() => expect(ann.states(first.clientId)).toContain("sent"));
    expect(ann.client.discard(first.clientId)).toBe(false);
    expect(ann.client.discard(second.clientId)).toBe(true);
    await expect(acked).rejects.toMatchObject({ name: "ClosedError" });
    expect(ann.client.outbox.get()).toMatchObject([{ clientId: first.clientId }]);
  });

  it("should find the message whose frame is too large, and send the others", async () => {
    const ann = await new TestClient(server, "ann").online();
    server.faults.incoming = (frame: Frame) =>
      frame["content"] === "huge" ? { close: 1009 } : "take";
    const huge = ann.client.send("r1", "huge");
    ann.client.send("r2", "small");
    ann.client.send("r1", "next");
    await until(() => {
      expect(contents("r2")).toEqual(["small"]);
      expect(contents("r1")).toEqual(["next"]);
    });
    await until(() =>
      expect(ann.client.outbox.get()).toMatchObject([
        { clientId: huge.clientId, refusal: { code: "too_large" } },
      ]),
    );
  });
});

describe("closing", () => {
  it("should reject pending promises", async () => {
    server.faults.incoming = (frame) => (frame.type === "send" ? "ignore" : "take");
    const ann = await new TestClient(server, "ann").online();
    const acked = ann.client.acked(ann.client.send("r1", "a").clientId);
    ann.client.close();
    await expect(acked).rejects.toMatchObject({ name: "ClosedError" });
    expect(() => ann.client.send("r1", "b")).toThrowError(
      expect.objectContaining({ name: "ClosedError" }),
    );
    expect(ann.client.connection.get()).toEqual({ status: "stopped", reason: "closed" });
    await expect(ann.client.acked("nothing")).rejects.toThrow("no message");
  });
});
