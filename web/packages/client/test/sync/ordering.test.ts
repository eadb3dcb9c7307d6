import { expect, it } from "vitest";
import type { HistoryRange } from "../../src/api/messages/types.js";
import type { Message } from "../../src/api/schemas.js";
import { ChangeFeed } from "../../src/changes/change-feed.js";
import type { KodamaEvents } from "../../src/events.js";
import { MemoryCursors, type PendingChange } from "../../src/index.js";
import type { OutboxEntry } from "../../src/outbox/types.js";
import { Emitter } from "../../src/runtime/emitter.js";
import { Cell } from "../../src/runtime/readable.js";
import { RoomStreams } from "../../src/sync/room-streams.js";
import { Timeline, type TimelineSource } from "../../src/timeline/timeline.js";
import { examples, type Step } from "../fake/examples.js";
import { atEnd, FAST, until } from "../fake/harness.js";

const ROOM = "18236051738700";

/** Simulates a room on the server, a client that receives a scenario's frames, and its timeline. */
class Scenario implements TimelineSource {
  readonly userId = "me";
  readonly changes = new ChangeFeed();
  readonly outbox = new Cell<readonly OutboxEntry[]>([]);
  readonly pendingChanges = new Cell<readonly PendingChange[]>([]);
  readonly api = {
    messages: async (_: string, range: HistoryRange = {}) => this.#page(range),
    changes: { since: async () => ({ messages: [], rev: 0, hasMore: false }) },
  };
  readonly #events = new Emitter<KodamaEvents>();
  readonly on = this.#events.on.bind(this.#events);
  readonly asked: number[] = [];
  shown: Message[] = [];
  /** The messages on the server. */
  stored: Message[] = [];
  #backups = 0;
  readonly #streams = new RoomStreams({
    startAt: "live",
    maxCatchUp: Number.POSITIVE_INFINITY,
    cursors: new MemoryCursors(),
    timing: { ...FAST, syncTimeoutMs: 60_000 },
    random: () => 0,
    onMessage: (message) => {
      this.shown.push(message);
      this.#events.emit("message", message);
    },
    onGap: (gap) => this.#events.emit("gap", gap),
    onRestored: (room) => {
      this.restored = true;
      this.#events.emit("restored", room);
    },
    onStuck: () => {},
    onError: (error) => {
      throw error;
    },
  });
  restored = false;

  take(step: Step): void {
    const { message, sync, welcome, renewed } = step;
    if (message !== undefined) {
      this.#store(message);
      this.#streams.message(this.#at(message));
    } else if (sync) {
      const page = sync.map((seq) => this.#at(seq));
      this.#streams.page(ROOM, page, step.more === true);
    } else if (welcome !== undefined) {
      this.#welcome(welcome);
    } else if (renewed !== undefined) {
      this.#streams.positions([{ roomId: ROOM, lastSeq: renewed }]);
    } else if (step.lost) {
      this.#streams.disconnected();
    } else if (step.left) {
      this.#streams.remove(ROOM);
    } else {
      throw new Error(`unknown step ${JSON.stringify(step)}`);
    }
  }

  #welcome(lastSeq: number): void {
    if (lastSeq < this.stored.length) {
      this.#backups++;
      this.stored = this.stored.slice(0, lastSeq);
    }
    this.#store(lastSeq);
    const room = { roomId: ROOM, lastSeq, readSeq: 0 };
    this.#streams.connected({
      send: (frame) => frame.type === "sync" && this.asked.push(frame.afterSeq) > 0,
    });
    this.#streams.resumed([room]);
    this.#events.emit("welcome", { rooms: [room] } as unknown as KodamaEvents["welcome"]);
  }

  #store(upTo: number): void {
    for (let seq = this.stored.length + 1; seq <= upTo; seq++) {
      const content = `${seq} after ${this.#backups} backups`;
      this.stored.push({ roomId: ROOM, seq, content, userId: "ann", clientId: "c" } as Message);
    }
  }

  #at(seq: number): Message {
    return this.stored[seq - 1] as Message;
  }

  #page({ afterSeq = 0, limit = 50 }: HistoryRange) {
    return { messages: this.stored.slice(afterSeq, afterSeq + limit), hasMore: false };
  }
}

it.each(examples<{ case: string; steps: Step[] }>("ordering.json"))(
  "should pass the scenario: $case",
  async ({ steps }) => {
    const scene = new Scenario();
    const timeline = new Timeline(scene, ROOM, undefined);
    atEnd(() => timeline.close());

    for (const step of steps) {
      scene.shown = [];
      scene.asked.length = 0;
      scene.restored = false;

      scene.take(step);

      const what = JSON.stringify(step);
      expect(
        scene.shown.map((message) => message.seq),
        what,
      ).toEqual(step.shows ?? []);
      expect(scene.asked, what).toEqual([step.asks ?? []].flat());
      expect(scene.restored, what).toBe(step.restored === true);
    }

    await until(() => expect(timeline.get().messages).toEqual(scene.stored));
  },
);
