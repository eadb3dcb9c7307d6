import { expect, it } from "vitest";
import { Random } from "../../../../testing/random.js";
import { fromWire } from "../../src/http/json.js";
import { isInRoom, type Message, type Timeline } from "../../src/index.js";
import { startServer, until, upTo } from "../fake/harness.js";
import { MemoryTimelineStore, Reader } from "../fake/reader.js";
import type { FakeRoom } from "../fake/room.js";
import type { FakeServer } from "../fake/server.js";

const ROOMS = ["r1", "r2", "r3"];
const STEPS = 120;

/** Changes rooms and navigates between them at random, over a connection that loses frames. */
class Model {
  readonly #server: FakeServer;
  readonly #random: Random;
  readonly #store = new MemoryTimelineStore();
  readonly #skipReplies: boolean;
  #reader: Reader;
  #backup: readonly (readonly [string, FakeRoom])[] = [];

  constructor(server: FakeServer, random: Random, skipReplies: boolean) {
    this.#skipReplies = skipReplies;
    this.#server = server;
    this.#random = random;
    for (const roomId of ROOMS) {
      this.#post(server.room(roomId, "ann", "bob"), random.below(300));
    }
    this.#backUp();
    this.#reader = new Reader(server, { store: this.#store, skipReplies });
  }

  async step(): Promise<void> {
    const random = this.#random;
    const roomId = random.pick(ROOMS);
    const frequent = [
      () => this.#reader.show(roomId),
      () => this.#reader.show(roomId, this.#anySeq(roomId)),
      () => this.#reader.hide(),
      () => this.#reader.shown?.loadBefore(),
      () => this.#reader.shown?.loadAfter(),
      () => this.#reader.shown?.loadNewest(),
      () => this.#reader.shown?.loadAround(this.#anySeq(this.#reader.shown.roomId)),
      () => this.check(roomId),
      () => this.check(roomId, this.#anySeq(roomId)),
    ];
    const rare = [
      () => this.#reader.reconnect(() => this.#write()),
      () => this.#reload(() => this.#write()),
      () => this.#reader.cache.prefetch(roomId),
      () => this.#backUp(),
      () => this.#restore(),
      () => this.#evict(),
    ];
    await this.#reader.settle();
    this.#write();
    await random.pick<() => unknown>(random.chance(0.25) ? rare : frequent)();
  }

  /** Opens a room and compares it with the server's messages once its head is applied. */
  async check(roomId: string, from?: number): Promise<void> {
    const timeline = this.#reader.show(roomId, from);
    await this.#reader.settle();
    await until(() => this.#expectFresh(timeline));
    expect(from === undefined && timeline.get().hasAfter).toBe(false);
  }

  #expectFresh(timeline: Timeline): void {
    const room = this.#room(timeline.roomId);
    const { status, messages, hasBefore, hasAfter } = timeline.get();
    const start = Math.max(room.expiredSeq, hasBefore ? (messages[0]?.seq ?? 1) - 1 : 0);
    const loaded = new Set(messages.map(({ seq }) => seq));
    const fresh = room.messages.slice(
      start,
      hasAfter ? (messages.at(-1)?.seq ?? start) : undefined,
    );
    const seen = fromWire(fresh.map((message) => room.seenBy("ann", message))) as Message[];
    expect(status).toBe("ready");
    expect(messages).toEqual(
      seen.filter((one) => !this.#skipReplies || isInRoom(one) || loaded.has(one.seq)),
    );
  }

  #write(): void {
    const random = this.#random;
    for (let left = random.below(5); left > 0; left--) {
      const roomId = random.pick(ROOMS);
      const seq = this.#anySeq(roomId);
      const change = (apply: (room: FakeRoom) => void) => () => this.#server.change(roomId, apply);
      const fault = random.chance(0.2) ? "lose" : "pass";
      this.#server.faults.outgoing = () => fault;
      random.pick([
        () => this.#post(roomId, random.chance(0.1) ? 150 : 1),
        () => this.#post(roomId, 3),
        change((room) => room.edit(seq, `edit ${random.next()}`)),
        change((room) => room.react(seq, random.pick(["ann", "bob"]), "👍")),
        change((room) => (random.chance(0.1) ? room.expire(seq) : room.delete(seq))),
      ])();
    }
    this.#server.faults.outgoing = () => "pass";
  }

  #post(roomId: string, count: number): void {
    for (const _ of upTo(count)) {
      this.#server.post(roomId, "bob", "text");
    }
    if (this.#skipReplies && count > 0 && this.#random.chance(0.2)) {
      const thread_seq = this.#room(roomId).messages.length;
      for (const _ of upTo(this.#random.below(300))) {
        this.#server.append(roomId, "bob", crypto.randomUUID(), "reply", { thread_seq });
      }
      this.#server.post(roomId, "bob", "reply", { thread_seq });
    }
  }

  #backUp(): void {
    this.#backup = ROOMS.map((roomId) => [roomId, this.#room(roomId).copy()]);
  }

  async #restore(): Promise<void> {
    const restore = () => {
      for (const [roomId, room] of this.#backup) {
        this.#server.rooms.set(roomId, room.copy());
      }
    };
    await this.#reader.settle();
    await (this.#random.chance(0.5) ? this.#reader.reconnect(restore) : this.#reload(restore));
  }

  #reload(meanwhile: () => void): void {
    this.#reader.close();
    meanwhile();
    this.#reader = new Reader(this.#server, { store: this.#store, skipReplies: this.#skipReplies });
    this.#reader.show(this.#random.pick(ROOMS));
  }

  /** Leaves space for only the two most recent rooms. */
  #evict(): void {
    for (const i of upTo(48)) {
      this.#reader.cache.open(`other-${i}`).close();
    }
  }

  /** Returns mostly recent messages, which are the retained ones. */
  #anySeq(roomId: string): number {
    const { length } = this.#room(roomId).messages;
    return Math.max(1, length - this.#random.below(this.#random.pick([3, 50, length])));
  }

  #room(roomId: string): FakeRoom {
    return this.#server.rooms.get(roomId) as FakeRoom;
  }
}

const seeds = upTo(Number(process.env["SEEDS"] ?? 5));

it.each([
  ...seeds.map((seed) => [seed, false] as const),
  ...seeds.filter((seed) => seed % 2 === 0).map((seed) => [seed, true] as const),
])(
  "should show each retained room as a fresh read would, with seed %i and skipReplies %s",
  async (seed, skipReplies) => {
    const model = new Model(await startServer(), new Random(seed), skipReplies);
    for (const _ of upTo(STEPS)) {
      await model.step();
    }
    for (const roomId of ROOMS) {
      await model.check(roomId);
    }
  },
);
