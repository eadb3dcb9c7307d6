import { expect } from "vitest";
import {
  type KodamaClient,
  type Timeline,
  TimelineCache,
  type TimelineCacheOptions,
  type TimelineSnapshot,
  type TimelineStore,
} from "../../src/index.js";
import { elapse } from "./clock.js";
import { atEnd, TestClient, until } from "./harness.js";
import type { FakeServer } from "./server.js";

/** Stores the last 100 messages of each room, as the web app does. */
export class MemoryTimelineStore implements TimelineStore {
  readonly rooms = new Map<string, TimelineSnapshot>();

  async load(): Promise<readonly TimelineSnapshot[]> {
    return [...this.rooms.values()];
  }

  put(snapshot: TimelineSnapshot): void {
    const messages = snapshot.messages.slice(-100);
    const hasBefore = snapshot.hasBefore || messages.length < snapshot.messages.length;
    this.rooms.set(snapshot.roomId, { ...snapshot, messages, hasBefore });
  }

  remove(roomId: string): void {
    this.rooms.delete(roomId);
  }
}

/** An application of the user `ann` that shows one room at a time from a `TimelineCache`. */
export class Reader {
  readonly client: KodamaClient;
  readonly cache: TimelineCache;
  readonly #server: FakeServer;
  shown: Timeline | undefined;

  constructor(server: FakeServer, options: TimelineCacheOptions) {
    this.#server = server;
    this.client = new TestClient(server, "ann", {
      head: true,
      maxCatchUp: 120,
      random: () => 0.5,
    }).client;
    this.cache = new TimelineCache(this.client, options);
    atEnd(() => this.close());
  }

  show(roomId: string, from?: number): Timeline {
    this.hide();
    this.shown = this.cache.open(roomId, from);
    this.client.focus([roomId]);
    return this.shown;
  }

  hide(): void {
    this.shown?.close();
    this.shown = undefined;
    this.client.focus([]);
  }

  /** Waits until the client is online and nothing is in flight. */
  async settle(): Promise<void> {
    await until(() => expect(this.client.connection.get().status).toBe("online"));
    await elapse(3);
  }

  /** Disconnects, calls `meanwhile`, and connects again. */
  async reconnect(meanwhile?: () => void): Promise<void> {
    this.#server.faults.refuseUpgrade = () => true;
    this.#server.closeAll(1012);
    await until(() => expect(this.client.connection.get().status).not.toBe("online"));
    meanwhile?.();
    this.#server.faults.refuseUpgrade = () => false;
    await this.settle();
  }

  close(): void {
    this.hide();
    this.client.close();
  }
}
