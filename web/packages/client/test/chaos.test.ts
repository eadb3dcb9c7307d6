import { IDBFactory } from "fake-indexeddb";
import { describe, expect, it } from "vitest";
import { Random } from "../../../testing/random.js";
import {
  type MemoryCursors as Cursors,
  Database,
  IndexedDbOutboxStore,
  LocalLocks,
  MemoryCursors,
} from "../src/index.js";
import { elapse } from "./fake/clock.js";
import { FAST, startServer, TestClient, until, upTo } from "./fake/harness.js";
import { type FakeServer, Faults } from "./fake/server.js";

const ROOMS = ["r1", "r2", "r3"];
const MESSAGES = 120;
const USERS = ["ann", "bob", "cid"];
const CLOSE_CODES = [1000, 1001, 1006, 1011, 1012, 1013, 4401, 4408, 4429];

/** Returns faults that inject every kind of failure at random. */
function randomFaults(random: Random, server: FakeServer): Faults {
  const faults = new Faults();
  faults.refuseUpgrade = () => random.chance(0.2);
  faults.incoming = (frame, connection) => {
    if (frame.type === "hello") {
      return random.chance(0.05) ? "ignore" : random.chance(0.05) ? { close: 4401 } : "take";
    }
    if (random.chance(0.02)) {
      const code = random.pick(CLOSE_CODES);
      if (code === 1006) {
        connection.socket.terminate();
        return "ignore";
      }
      return { close: code };
    }
    if (random.chance(0.01)) {
      connection.isDead = true;
      return "ignore";
    }
    if (random.chance(0.02)) {
      connection.send({ type: "reconnect", after_ms: random.below(30) });
    }
    if (frame.type === "send") {
      return random.chance(0.1)
        ? random.pick([
            "mute",
            "ignore",
            { error: "busy", retryAfterMs: 10 },
            { error: "busy" },
            { error: "rate_limited", retryAfterMs: 15 },
            { error: "internal" },
          ] as const)
        : "take";
    }
    if (frame.type === "sync" && random.chance(0.1)) {
      return random.pick(["ignore", { error: "busy", retryAfterMs: 10 }] as const);
    }
    return "take";
  };
  faults.outgoing = (frame) => {
    if (frame.type === "welcome" || !random.chance(0.25)) {
      return "pass";
    }
    return random.pick(["lose", "twice", { delayMs: random.below(25) }] as const);
  };
  server.heartbeatMs = 80;
  return faults;
}

/** A user with one tab that is occasionally reloaded. */
class SimulatedUser {
  readonly #factory = new IDBFactory();
  readonly #locks = new LocalLocks();
  readonly #cursors: Cursors = new MemoryCursors();
  readonly received: string[] = [];
  readonly sent = new Map<string, string[]>(ROOMS.map((room) => [room, []]));
  tab: TestClient;

  constructor(
    readonly name: string,
    private readonly server: FakeServer,
    private readonly random: Random,
  ) {
    this.tab = this.#open();
  }

  send(): void {
    const room = this.random.pick(ROOMS);
    const texts = this.sent.get(room) ?? [];
    const text = `${this.name} ${texts.length + 1}`;
    texts.push(text);
    this.tab.client.send(room, text);
  }

  /** Reloads without waiting, which interrupts pending writes, sends and responses. */
  reload(): void {
    this.tab.client.close();
    this.tab = this.#open();
  }

  #open(): TestClient {
    const testClient = new TestClient(this.server, this.name, {
      deviceId: "tab",
      outbox: new IndexedDbOutboxStore(new Database(this.#factory), this.name),
      locks: this.#locks,
      cursors: this.#cursors,
      startAt: "beginning",
      random: this.random.next,
      timing: { ...FAST, deviceWaitMs: 2_000, ackTimeoutMs: 120, welcomeTimeoutMs: 150 },
    });
    testClient.client.on("message", (message) =>
      this.received.push(`${message.roomId} ${message.seq}`),
    );
    return testClient;
  }
}

describe("random faults", () => {
  it.each(upTo(Number(process.env["SEEDS"] ?? 5)))(
    "should keep the delivery guarantees (seed %i)",
    async (seed) => {
      const random = new Random(seed);
      const server = await startServer();
      for (const room of ROOMS) {
        server.room(room, ...USERS);
      }
      server.faults = randomFaults(random, server);
      const users = USERS.map((name) => new SimulatedUser(name, server, random));
      for (let step = 0; step < MESSAGES; step++) {
        const user = random.pick(users);
        user.send();
        if (random.chance(0.03)) {
          user.reload();
        }
        if (random.chance(0.4)) {
          await elapse(random.below(20));
        }
      }
      // Stop injecting faults, and close the connections that may be half-open.
      server.faults = new Faults();
      server.closeAll(1012);
      const total = () => ROOMS.reduce((sum, room) => sum + server.messages(room).length, 0);
      await until(() => {
        expect(total()).toBe(MESSAGES);
        for (const user of users) {
          expect(user.tab.client.outbox.get()).toEqual([]);
          expect(user.received).toHaveLength(MESSAGES);
        }
      }, 10_000);
      for (const room of ROOMS) {
        for (const user of users) {
          // Each message is stored once, in send order.
          const stored = server.messages(room).filter((m) => m.user_id === user.name);
          expect(stored.map((m) => m.content)).toEqual(user.sent.get(room));
          // Each message is received once, in room order.
          const received = user.received.filter((line) => line.startsWith(`${room} `));
          expect(received).toEqual(server.messages(room).map((m) => `${room} ${m.seq}`));
        }
      }
    },
  );
});
