import { beforeEach, describe, expect, it } from "vitest";
import { type ConnectionState, KodamaClient, UnauthenticatedError } from "../../src/index.js";
import { elapse } from "../fake/clock.js";
import { FAST, identity, startServer, TestClient, until } from "../fake/harness.js";
import type { FakeServer } from "../fake/server.js";

let server: FakeServer;

beforeEach(async () => {
  server = await startServer();
  server.room("r1", "ann", "bob");
});

/** Records all future connection states, without their nondeterministic fields. */
function states(client: KodamaClient): string[] {
  const seen: string[] = [];
  client.connection.subscribe(() => {
    const state = client.connection.get();
    seen.push(state.status === "waiting" ? `waiting ${state.closeCode}` : state.status);
  });
  return seen;
}

const waitMs = (state: ConnectionState) =>
  state.status === "waiting" ? state.retryAtMs - Date.now() : Number.NaN;

describe("connecting", () => {
  it("should send hello with the subprotocol, and be online after the welcome", async () => {
    const ann = await new TestClient(server, "ann", { deviceId: "phone" }).online();
    const connection = server.only;
    expect(connection.socket.protocol).toBe("kodama.v1");
    expect(connection.received[0]).toMatchObject({
      type: "hello",
      device_id: "phone",
      batch: true,
    });
    expect(ann.client.connection.get()).toEqual({
      status: "online",
      sessionId: "session-0",
      serverId: "fake",
    });
  });

  it("should require a signed-in user", () => {
    const session = { ...identity(server, "ann"), user: undefined };
    expect(() => new KodamaClient({ session })).toThrow(UnauthenticatedError);
  });

  it("should reconnect with exponential backoff while the server is down", async () => {
    let refused = 0;
    server.faults.refuseUpgrade = () => ++refused <= 6;
    const waits: number[] = [];
    const ann = new TestClient(server, "ann", { random: () => 0.999 });
    ann.client.connection.subscribe(() => {
      const wait = waitMs(ann.client.connection.get());
      if (!Number.isNaN(wait)) {
        waits.push(wait);
      }
    });
    await ann.online();
    expect(waits).toHaveLength(6);
    for (const [index, cap] of [10, 20, 40, 60, 60, 60].entries()) {
      expect(waits[index]).toBeLessThanOrEqual(cap);
      expect(waits[index]).toBeGreaterThan(cap - 8);
    }
  });

  it("should apply full jitter to the backoff", async () => {
    server.faults.refuseUpgrade = () => true;
    const ann = new TestClient(server, "ann", { random: () => 0 });
    const waits: number[] = [];
    ann.client.connection.subscribe(() => {
      if (ann.status === "waiting") {
        waits.push(waitMs(ann.client.connection.get()));
      }
    });
    await until(() => expect(waits).not.toEqual([]));
    expect(server.history).toHaveLength(0);
    expect(Math.max(...waits)).toBeLessThanOrEqual(1);
  });

  it("should abandon a connection after the welcome timeout", async () => {
    let isFirst = true;
    server.faults.incoming = (frame) => {
      const verdict = frame.type === "hello" && isFirst ? "ignore" : "take";
      isFirst = false;
      return verdict;
    };
    await new TestClient(server, "ann", { timing: { ...FAST, welcomeTimeoutMs: 80 } }).online();
    expect(server.history).toHaveLength(2);
  });

  it("should not reconnect after close", async () => {
    const ann = await new TestClient(server, "ann").online();
    ann.client.close();
    ann.client.start();
    await until(() => expect(server.connections.size).toBe(0));
    expect(ann.status).toBe("stopped");
    expect(server.history).toHaveLength(1);
  });

  it("should skip the backoff on reconnectNow", async () => {
    server.faults.refuseUpgrade = () => true;
    const timing = { ...FAST, backoffBaseMs: 60_000, backoffCapMs: 60_000 };
    const ann = new TestClient(server, "ann", { timing, random: () => 0.9 });
    await until(() => expect(ann.status).toBe("waiting"));
    server.faults.refuseUpgrade = () => false;
    ann.client.reconnectNow();
    await ann.online();
  });

  it("should reconnect soon after an online event", async () => {
    server.faults.refuseUpgrade = () => true;
    const wakeUps = new EventTarget();
    const timing = { ...FAST, backoffBaseMs: 60_000, backoffCapMs: 60_000 };
    let random = 0.9;
    const ann = new TestClient(server, "ann", { timing, wakeUps, random: () => random });
    await until(() => expect(ann.status).toBe("waiting"));
    server.faults.refuseUpgrade = () => false;
    random = 0.0005;
    wakeUps.dispatchEvent(new Event("online"));
    await ann.online();
  });
});

describe("disconnecting", () => {
  for (const code of [1000, 1001, 1011, 1012, 1013, 4408, 4429, 4999]) {
    it(`should reconnect after close code ${code}`, async () => {
      const ann = await new TestClient(server, "ann").online();
      const seen = states(ann.client);
      server.closeAll(code);
      await until(() => expect(seen).toEqual([`waiting ${code}`, "connecting", "online"]));
    });
  }

  it("should reconnect after the socket drops without a close frame", async () => {
    const ann = await new TestClient(server, "ann").online();
    const seen = states(ann.client);
    server.only.socket.terminate();
    await until(() => expect(seen).toEqual(["waiting 1006", "connecting", "online"]));
  });

  it("should not reconnect after a newer connection replaces the device", async () => {
    const ann = await new TestClient(server, "ann", { deviceId: "phone" }).online();
    server.closeAll(4409);
    await until(() =>
      expect(ann.client.connection.get()).toEqual({ status: "stopped", reason: "replaced" }),
    );
    // An explicit start reconnects.
    ann.client.start();
    await ann.online();
  });

  describe("with a generated device id", () => {
    let ann: TestClient;

    beforeEach(async () => {
      ann = await new TestClient(server, "ann").online();
    });

    async function expectReconnect() {
      const seen = states(ann.client);
      server.closeAll(4409);
      await until(() => expect(seen).toEqual(["waiting 4409", "connecting", "online"]));
    }

    it("should reconnect whenever a stable connection is replaced", async () => {
      for (let i = 0; i < 4; i++) {
        await elapse(FAST.stableAfterMs);
        await expectReconnect();
      }
    });

    it("should stop if it is replaced three times in a row", async () => {
      await expectReconnect();
      await expectReconnect();
      server.closeAll(4409);
      await until(() =>
        expect(ann.client.connection.get()).toEqual({ status: "stopped", reason: "replaced" }),
      );
    });
  });

  describe("after an abandoned hello", () => {
    let ann: TestClient;
    let seen: string[];

    beforeEach(async () => {
      server.faults.incoming = (_, connection) =>
        connection === server.history[0] ? "ignore" : "take";
      ann = await new TestClient(server, "ann", { deviceId: "phone" }).online();
      seen = states(ann.client);
    });

    it("should reconnect once if it is replaced", async () => {
      server.closeAll(4409);
      await until(() => expect(seen).toEqual(["waiting 4409", "connecting", "online"]));
      server.closeAll(4409);
      await until(() => expect(ann.status).toBe("stopped"));
    });

    it("should not reconnect if a stable connection is replaced", async () => {
      await elapse(FAST.stableAfterMs);
      server.closeAll(4409);
      await until(() => expect(seen).toEqual(["stopped"]));
    });
  });

  it("should not reconnect if it is replaced after the server rejected a hello", async () => {
    server.faults.incoming = (_, connection) =>
      connection === server.history[0] ? { close: 1013 } : "take";
    const ann = await new TestClient(server, "ann", { deviceId: "phone" }).online();
    const seen = states(ann.client);
    server.closeAll(4409);
    await until(() => expect(seen).toEqual(["stopped"]));
  });

  it("should report the device limit until another device disconnects", async () => {
    server.maxDevices = 1;
    const first = await new TestClient(server, "ann").online();
    const second = new TestClient(server, "ann");
    await until(() =>
      expect(second.client.connection.get()).toMatchObject({
        status: "waiting",
        closeCode: 1013,
        reason: "too_many_devices",
      }),
    );
    first.client.close();
    await second.online();
    const seen: object[] = [];
    second.client.connection.subscribe(() => seen.push(second.client.connection.get()));
    server.closeAll(1013);
    await until(() => expect(seen).toContainEqual(expect.objectContaining({ closeCode: 1013 })));
    expect(seen[0]).not.toHaveProperty("reason");
  });

  it("should reconnect with a new token after 4401", async () => {
    const ann = await new TestClient(server, "ann").online();
    const first = server.only.received[0]?.["token"];
    server.accounts.expireAll();
    server.closeAll(4401);
    await until(() => expect(server.history).toHaveLength(2));
    await ann.online();
    expect(server.only.received[0]?.["token"]).not.toBe(first);
  });

  it("should stop if the server rejects every token", async () => {
    server.faults.incoming = () => ({ close: 4401 });
    const ann = new TestClient(server, "ann");
    await until(() =>
      expect(ann.client.connection.get()).toEqual({ status: "stopped", reason: "unauthenticated" }),
    );
    const tokens = server.history.map((connection) => connection.received[0]?.["token"]);
    expect(new Set(tokens).size).toBe(3);
  });

  it("should stop if the token source is signed out", async () => {
    const session = identity(server, "ann");
    const accessToken = async (refused?: string) => {
      if (refused !== undefined) {
        throw new UnauthenticatedError("signed out");
      }
      return session.accessToken();
    };
    const ann = await new TestClient(server, "ann", {
      session: { ...session, accessToken },
    }).online();
    server.closeAll(4401);
    await until(() => expect(ann.status).toBe("stopped"));
  });

  it("should retry if the token source fails temporarily", async () => {
    const session = identity(server, "ann");
    let failures = 2;
    const accessToken = async () => {
      if (failures-- > 0) {
        throw new Error("not now");
      }
      return session.accessToken();
    };
    await new TestClient(server, "ann", { session: { ...session, accessToken } }).online();
    expect(failures).toBe(-1);
  });

  it("should stop if the tokens belong to another user", async () => {
    const session = { ...identity(server, "bob"), user: identity(server, "ann").user };
    server.faults.outgoing = (frame, connection) => {
      if (frame.type === "welcome") {
        // Send a message for bob in the same WebSocket message as the welcome.
        const secret = server.append("r1", "bob", crypto.randomUUID(), "secret");
        const both = [frame, { type: "message", ...secret }].map((f) => JSON.stringify(f));
        connection.socket.send(both.join("\n"));
        return "lose";
      }
      return "pass";
    };
    const ann = new TestClient(server, "ann", { session });
    await until(() =>
      expect(ann.client.connection.get()).toEqual({ status: "stopped", reason: "unauthenticated" }),
    );
    expect(ann.messages).toEqual([]);
  });
});

describe("server-requested reconnects", () => {
  it("should disconnect at the requested time and reconnect without backoff", async () => {
    const ann = await new TestClient(server, "ann", { random: () => 0.999 }).online();
    const seen = states(ann.client);
    const from = performance.now();
    server.only.send({ type: "reconnect", after_ms: 120 });
    await until(() => expect(seen).toEqual(["waiting 1012", "connecting", "online"]));
    expect(performance.now() - from).toBeGreaterThan(115);
  });

  it("should wait for the requested time if the server closes first", async () => {
    const ann = await new TestClient(server, "ann", { random: () => 0 }).online();
    const from = performance.now();
    server.only.send({ type: "reconnect", after_ms: 120 });
    server.closeAll(1012);
    await until(() => expect(server.history).toHaveLength(2));
    await ann.online();
    expect(performance.now() - from).toBeGreaterThan(115);
  });

  it("should use normal backoff after repeated redirects", async () => {
    server.faults.outgoing = (frame, connection) => {
      if (frame.type === "welcome") {
        setTimeout(() => connection.send({ type: "reconnect", after_ms: 0 }));
      }
      return "pass";
    };
    const timing = { ...FAST, backoffBaseMs: 60_000, backoffCapMs: 60_000 };
    const ann = new TestClient(server, "ann", { timing, random: () => 0.9 });
    await until(() => expect(waitMs(ann.client.connection.get())).toBeGreaterThan(50_000));
    expect(server.history).toHaveLength(4);
  });
});

describe("heartbeat", () => {
  it("should ping an idle connection and stay connected on a pong", async () => {
    server.heartbeatMs = 30;
    const ann = await new TestClient(server, "ann").online();
    await until(() => expect(server.only.of("ping").length).toBeGreaterThan(2));
    expect(ann.status).toBe("online");
    expect(server.history).toHaveLength(1);
  });

  it("should not ping while frames arrive", async () => {
    server.heartbeatMs = 120;
    await new TestClient(server, "ann").online();
    for (let i = 0; i < 10; i++) {
      server.post("r1", "bob", "still here");
      await elapse(25);
    }
    expect(server.only.of("ping")).toEqual([]);
  });

  it("should close a half-open connection", async () => {
    server.heartbeatMs = 60;
    const ann = await new TestClient(server, "ann").online();
    const seen = states(ann.client);
    const from = performance.now();
    server.only.isDead = true;
    await until(() => expect(seen).toEqual(["waiting 4408", "connecting", "online"]));
    // The timeout is about the heartbeat interval plus the grace period.
    expect(performance.now() - from).toBeGreaterThan(150);
    expect(performance.now() - from).toBeLessThan(2_000);
  });

  it("should ping immediately after a network change", async () => {
    const wakeUps = new EventTarget();
    const ann = await new TestClient(server, "ann", { wakeUps }).online();
    const seen = states(ann.client);
    server.only.isDead = true;
    wakeUps.dispatchEvent(new Event("offline"));
    await until(() => expect(seen).toEqual(["waiting 4408", "connecting", "online"]), 1_000);
  });
});

describe("tokens", () => {
  it("should renew the token on the open connection before it expires", async () => {
    const session = identity(server, "ann", 1_300);
    const ann = await new TestClient(server, "ann", { session }).online();
    await until(() => expect(server.only.of("hello")).toHaveLength(2));
    const [first, second] = server.only.of("hello").map((hello) => hello["token"]);
    expect(second).not.toBe(first);
    expect(ann.status).toBe("online");
    expect(server.history).toHaveLength(1);
  });
});

describe("listeners", () => {
  it("should emit a listener's exception as an error and call the other listeners", async () => {
    const ann = await new TestClient(server, "ann").online();
    ann.client.on("message", () => {
      throw new Error("a bug in the page");
    });
    const later: number[] = [];
    const end = ann.client.on("message", (message) => later.push(message.seq));
    server.post("r1", "bob", "a");
    await until(() => expect(later).toEqual([1]));
    expect(ann.errors.map((error) => error.message)).toEqual(["a bug in the page"]);
    end();
    server.post("r1", "bob", "b");
    await until(() => expect(ann.messages).toHaveLength(2));
    expect(later).toEqual([1]);
  });

  it("should ignore unknown frames and report malformed ones", async () => {
    const ann = await new TestClient(server, "ann").online();
    server.only.send({ type: "hologram", size: 3 });
    server.only.socket.send("not json");
    server.only.send({ type: "message", room_id: "r1" });
    server.post("r1", "bob", "a");
    await until(() => expect(ann.contents("r1")).toEqual(["a"]));
    expect(ann.errors).toHaveLength(2);
    expect(ann.status).toBe("online");
  });
});
