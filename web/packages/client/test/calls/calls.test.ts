import { beforeEach, describe, expect, it, vi } from "vitest";
import { KodamaApi, type KodamaEvents } from "../../src/index.js";
import { identity, startServer, TestClient, until } from "../fake/harness.js";
import type { FakeServer } from "../fake/server.js";

let server: FakeServer;
let ann: TestClient;

beforeEach(async () => {
  server = await startServer();
  server.room("r1", "ann", "bob");
  const session = identity(server, "ann", 2_000);
  ann = await new TestClient(server, "ann", { session, features: ["calls"] }).online();
});

async function nextEvent(name: keyof KodamaEvents): Promise<unknown> {
  const listener = vi.fn();
  ann.client.on(name, listener);
  await until(() => expect(listener).toHaveBeenCalled());
  return listener.mock.calls[0]?.[0];
}

async function receiveCall(callId: string, state: string): Promise<void> {
  server.only.send({ type: "call", room_id: "r1", call_id: callId, state, participants: [] });
  await nextEvent("call");
}

const currentCall = () => ann.client.calls.get().get("r1");

describe("the current calls", () => {
  it("should ignore the end of an earlier call", async () => {
    await receiveCall("2", "ringing");
    await receiveCall("1", "ended");
    expect(currentCall()).toMatchObject({ callId: "2", state: "ringing" });
    await receiveCall("2", "ended");
    expect(currentCall()).toBeUndefined();
  });

  it("should survive a token renewal, but not a reconnect", async () => {
    await receiveCall("1", "active");
    await nextEvent("welcome");
    expect(currentCall()).toBeDefined();
    server.closeAll(1012);
    await nextEvent("welcome");
    expect(currentCall()).toBeUndefined();
  });

  it("should omit a room that the user left", async () => {
    await receiveCall("1", "active");
    server.only.send({ type: "room", room_id: "r1", change: "removed" });
    await nextEvent("room");
    expect(currentCall()).toBeUndefined();
  });
});

describe("a signal", () => {
  it("should be dropped while disconnected", async () => {
    server.faults.refuseUpgrade = () => true;
    server.closeAll(1012);
    await until(() => expect(ann.status).not.toBe("online"));
    expect(ann.client.signal("1", "bob", "stale")).toBe(false);

    server.faults.refuseUpgrade = () => false;
    await ann.online();
    expect(ann.client.signal("1", "bob", "fresh")).toBe(true);
    await until(() => expect(server.only.of("signal")).toMatchObject([{ data: "fresh" }]));
  });

  it("should be limited to 64 KiB of UTF-8", () => {
    expect(() => ann.client.signal("1", "bob", `${"é".repeat(32_767)}a`)).toThrow("too_large");
  });

  it("should report its rejection without an error event", async () => {
    server.only.send({ type: "error", code: "busy", message: "", call_id: "1", to: "bob" });
    expect(await nextEvent("signalRefused")).toMatchObject({ code: "busy", to: "bob" });
    expect(ann.errors).toEqual([]);
  });
});

it("should replace a dead connection before the heartbeat when asked to reconnect", async () => {
  server.only.isDead = true;
  ann.client.reconnectNow();
  await until(() => expect(server.history).toHaveLength(2), 1_000);
});

it("should leave a call with a request that outlives the page", async () => {
  const fetch = vi.fn(async () => new Response(null, { status: 204 }));
  await new KodamaApi({ fetch }).calls.leave("r1", "session");
  expect(fetch).toHaveBeenCalledWith(
    "/api/v1/rooms/r1/call/leave",
    expect.objectContaining({ keepalive: true }),
  );
});
