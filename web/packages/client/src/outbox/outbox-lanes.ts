import { placementOf } from "../api/messages/placement.js";
import type { FrameSender } from "../connection/connection.js";
import type { Backoff } from "../runtime/backoff.js";
import { monotonicMs, Timer, type Timing } from "../runtime/timing.js";
import type { OutboxEntry } from "./types.js";

/** A message in the outbox. */
export interface OutboxItem {
  entry: OutboxEntry;
  /** Kept, or given up keeping: may be sent. */
  isStored: boolean;
  /** An earlier page may have sent it: its final form may have come before this page began. */
  readonly isInherited: boolean;
  readonly backoff: Backoff;
  /** Runs while an answer is awaited. */
  readonly timer: Timer;
}

export interface LanesOptions {
  readonly timing: Timing;
  /** It is on its way. */
  readonly onSent: (item: OutboxItem) => void;
  /** It is not on its way any more, and waits again: no answer came, or the connection ended. */
  readonly onRequeued: (item: OutboxItem) => void;
}

/** Most messages without an answer at once, in all rooms. */
const MAX_IN_FLIGHT = 32;

/** What waits in one room. Only the first is ever on its way, so that none overtakes another. */
interface Lane {
  readonly waiting: OutboxItem[];
  isInFlight: boolean;
  /** Monotonic; nothing is sent before. */
  pausedUntilMs: number;
  readonly timer: Timer;
}

/**
 * The order in which messages are sent: one lane per room, and in each the first alone is on its way
 * until it is answered. A lane, or all of them, can be held back for a while.
 */
export class OutboxLanes {
  readonly #options: LanesOptions;
  readonly #lanes = new Map<string, Lane>();
  readonly #pauseTimer = new Timer();
  #link: FrameSender | undefined;
  #inFlight = 0;
  #pausedUntilMs = 0;
  #maxInFlight = MAX_IN_FLIGHT;

  constructor(options: LanesOptions) {
    this.#options = options;
  }

  get isEmpty(): boolean {
    return this.#lanes.size === 0;
  }

  /** What is on its way. */
  get inFlight(): readonly OutboxItem[] {
    return [...this.#lanes.values()].flatMap((lane) =>
      lane.isInFlight ? lane.waiting.slice(0, 1) : [],
    );
  }

  /** Whether one message at a time is sent, in all rooms. */
  set isSerial(value: boolean) {
    this.#maxInFlight = value ? 1 : MAX_IN_FLIGHT;
  }

  open(link: FrameSender): void {
    this.#link = link;
    this.pump();
  }

  /** Sends nothing any more until it is opened again. */
  close(): void {
    this.#link = undefined;
    this.#pauseTimer.stop();
    for (const lane of this.#lanes.values()) {
      lane.timer.stop();
    }
    for (const item of this.inFlight) {
      this.#clearInFlight(item);
      this.#options.onRequeued(item);
    }
  }

  push(item: OutboxItem): void {
    const { roomId } = item.entry;
    let lane = this.#lanes.get(roomId);
    if (!lane) {
      lane = { waiting: [], isInFlight: false, pausedUntilMs: 0, timer: new Timer() };
      this.#lanes.set(roomId, lane);
    }
    lane.waiting.push(item);
  }

  /** It need not be sent any more. Nothing if it is in no lane. */
  remove(item: OutboxItem): void {
    const { roomId } = item.entry;
    const lane = this.#lanes.get(roomId);
    const index = lane?.waiting.indexOf(item) ?? -1;
    if (!lane || index < 0) {
      return;
    }
    this.#clearInFlight(item);
    lane.waiting.splice(index, 1);
    if (lane.waiting.length === 0) {
      lane.timer.stop();
      this.#lanes.delete(roomId);
    }
  }

  clear(): void {
    this.close();
    this.#lanes.clear();
  }

  /** It is to be sent once more, and nothing else of its room before, after that time. */
  pause(item: OutboxItem, waitMs: number): void {
    const lane = this.#lanes.get(item.entry.roomId);
    if (lane) {
      lane.pausedUntilMs = monotonicMs() + waitMs;
      this.#requeue(item);
    }
  }

  /** Nothing is sent for that time; what is on its way is answered all the same. */
  pauseAll(waitMs: number): void {
    this.#pausedUntilMs = Math.max(this.#pausedUntilMs, monotonicMs() + waitMs);
    this.pump();
  }

  /** Sends what may be sent. */
  pump(): void {
    const pauseMs = this.#pausedUntilMs - monotonicMs();
    if (pauseMs > 0 && this.#link) {
      // Set again when it fires early, as timers do by the fraction of a millisecond.
      this.#pauseTimer.set(pauseMs, () => this.pump());
      return;
    }
    for (const roomId of [...this.#lanes.keys()]) {
      this.#pump(roomId);
    }
  }

  #pump(roomId: string): void {
    const lane = this.#lanes.get(roomId);
    const first = lane?.waiting[0];
    const isBlocked =
      !this.#link || this.#inFlight >= this.#maxInFlight || monotonicMs() < this.#pausedUntilMs;
    if (!lane || !first?.isStored || lane.isInFlight || isBlocked) {
      return;
    }
    const pauseMs = lane.pausedUntilMs - monotonicMs();
    if (pauseMs > 0) {
      lane.timer.set(pauseMs, () => this.#pump(roomId));
      return;
    }
    if (!this.#send(first.entry)) {
      // The network takes nothing at the moment; if it never does, the connection ends.
      lane.timer.set(this.#options.timing.signalIntervalMs, () => this.#pump(roomId));
      return;
    }
    lane.isInFlight = true;
    this.#inFlight++;
    first.timer.set(this.#options.timing.ackTimeoutMs, () => this.#requeue(first));
    this.#options.onSent(first);
  }

  #send(entry: OutboxEntry): boolean {
    const { clientId, roomId, content, messageType, files } = entry;
    const message = {
      ...{ clientId, roomId, content, messageType },
      ...placementOf(entry),
      ...(files && { fileIds: files.map((file) => file.fileId) }),
    };
    return this.#link?.send({ type: "send", ...message }) ?? false;
  }

  #requeue(item: OutboxItem): void {
    this.#clearInFlight(item);
    this.#options.onRequeued(item);
    this.pump();
  }

  /** It is not on its way any more. */
  #clearInFlight(item: OutboxItem): void {
    const lane = this.#lanes.get(item.entry.roomId);
    if (lane?.isInFlight && lane.waiting[0] === item) {
      item.timer.stop();
      lane.isInFlight = false;
      this.#inFlight--;
    }
  }
}
