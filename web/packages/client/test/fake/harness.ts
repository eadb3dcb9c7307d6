import { expect } from "vitest";
import WebSocket from "ws";
import {
  type ClientOptions,
  KodamaApi,
  KodamaClient,
  LocalLocks,
  MemoryOutboxStore,
  type Message,
  type OutboxEntry,
  type Timing,
  type TokenSource,
} from "../../src/index.js";
import { elapse } from "./clock.js";
import { FakeServer } from "./server.js";

/** Durations for tests, in simulated time: see `simulateTime`. */
export const FAST: Timing = {
  backoffBaseMs: 10,
  backoffCapMs: 60,
  stableAfterMs: 200,
  welcomeTimeoutMs: 400,
  silenceGraceMs: 100,
  ackTimeoutMs: 250,
  confirmTimeoutMs: 200,
  syncTimeoutMs: 150,
  signalIntervalMs: 20,
  typingRepeatMs: 60,
  typingExpiryMs: 120,
  adoptEveryMs: 50,
  deviceWaitMs: 100,
  storeWaitMs: 300,
};

/** Polls until the assertion passes, and throws its last error after `timeoutMs` of simulated time. */
export async function until(
  assertion: () => void | Promise<void>,
  timeoutMs = 4_000,
): Promise<void> {
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    try {
      return await assertion();
    } catch (error) {
      if (performance.now() >= deadline) {
        throw error;
      }
    }
    await elapse(5);
  }
}

const cleanups: (() => unknown)[] = [];

/** Registers a cleanup function. They run after the test, in reverse order. */
export function atEnd(cleanup: () => unknown): void {
  cleanups.push(cleanup);
}

/** Runs the functions that the test passed to `atEnd`. */
export async function cleanUp(): Promise<void> {
  for (const cleanup of cleanups.splice(0).reverse()) {
    await cleanup();
  }
}

export async function startServer(): Promise<FakeServer> {
  const server = await FakeServer.start();
  atEnd(() => server.stop());
  return server;
}

/** Returns a session whose tokens the fake server accepts. */
export function identity(server: FakeServer, userId: string, lifeMs?: number) {
  let token: string | undefined;
  const tokens: TokenSource = {
    accessToken: async (refused) => {
      if (token === undefined || token === refused) {
        token = server.accounts.issue(userId, lifeMs);
      }
      return lifeMs === undefined
        ? { value: token }
        : { value: token, expiresAtMs: Date.now() + lifeMs };
    },
  };
  return {
    accessToken: tokens.accessToken,
    api: new KodamaApi({ baseUrl: server.baseUrl, tokens }),
    user: { userId, username: userId, displayName: userId },
  };
}

/** A started client that records its events. */
export class TestClient {
  readonly client: KodamaClient;
  readonly messages: Message[] = [];
  readonly outbox: OutboxEntry[] = [];
  readonly errors: Error[] = [];

  constructor(server: FakeServer, userId: string, options: Partial<ClientOptions> = {}) {
    this.client = new KodamaClient({
      session: identity(server, userId),
      outbox: new MemoryOutboxStore(),
      locks: new LocalLocks(),
      webSocket: WebSocket as unknown as typeof globalThis.WebSocket,
      wakeUps: new EventTarget(),
      timing: FAST,
      ...options,
    });
    this.client.on("message", (message) => this.messages.push(message));
    this.client.on("outbox", (entry) => this.outbox.push(entry));
    this.client.on("error", (error) => this.errors.push(error));
    atEnd(() => this.client.close());
    this.client.start();
  }

  async online(): Promise<this> {
    await until(() => expect(this.status).toBe("online"));
    return this;
  }

  get status(): string {
    return this.client.connection.get().status;
  }

  /** Returns the contents of the messages received in a room, in order. */
  contents(roomId: string): string[] {
    return this.messages.filter((m) => m.roomId === roomId).map((m) => m.content);
  }

  /** Returns the states that an outbox entry went through. */
  states(clientId: string): string[] {
    return this.outbox.filter((entry) => entry.clientId === clientId).map((entry) => entry.state);
  }
}

/** Returns the numbers 1 to n. */
export function upTo(n: number): number[] {
  return Array.from({ length: n }, (_, i) => i + 1);
}
