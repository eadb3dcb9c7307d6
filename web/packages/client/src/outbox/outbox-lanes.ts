import { extrasOf } from "../api/messages/extras.js";
import { placementOf } from "../api/messages/placement.js";
import type { FrameSender } from "../connection/connection.js";
import type { Backoff } from "../runtime/backoff.js";
import { monotonicMs, Timer, type Timing } from "../runtime/timing.js";
import type { OutboxEntry } from "./types.js";

/** A message in the outbox. */
export interface OutboxItem {
  entry: OutboxEntry;
  /** Whether the message can be sent: it is persisted, or the write failed or timed out. */
  isStored: boolean;
  /**
   * Whether the message came from the store, so that its confirmation may predate this page load.
   */
  readonly isInherited: boolean;
  readonly backoff: Backoff;
  /** Runs while waiting for the server's response. */
  readonly timer: Timer;
}

export interface LanesOptions {
  readonly timing: Timing;
  /** Called when a message has been sent. */
  readonly onSent: (item: OutboxItem) => void;
  /**
   * Called when an in-flight message is queued again, for example after a timeout or a disconnect.
   */
  readonly onRequeued: (item: OutboxItem) => void;
}

/** The maximum number of unacknowledged messages across all rooms. */
const MAX_IN_FLIGHT = 32;

/**
 * The send queue of one room. Only the first message can be in flight, which preserves the order.
 */
interface Lane {
  readonly waiting: OutboxItem[];
  isInFlight: boolean;
  /** The monotonic time before which nothing is sent. */
  pausedUntilMs: number;
  readonly timer: Timer;
}

/**
 * Schedules outgoing messages in one lane per room. Each lane has at most one message in flight.
 * One lane or all lanes can be paused.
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

  /** The messages that are sent but not acknowledged. */
  get inFlight(): readonly OutboxItem[] {
    return [...this.#lanes.values()].flatMap((lane) =>
      lane.isInFlight ? lane.waiting.slice(0, 1) : [],
    );
  }

  /** If true, only one message is in flight across all rooms. */
  set isSerial(value: boolean) {
    this.#maxInFlight = value ? 1 : MAX_IN_FLIGHT;
  }

  open(link: FrameSender): void {
    this.#link = link;
    this.pump();
  }

  /** Stops sending until the next `open`, and requeues the in-flight messages. */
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

  /** Removes a message from its lane. Does nothing if it is not in one. */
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

  /** Requeues a message and pauses its lane for `waitMs`. */
  pause(item: OutboxItem, waitMs: number): void {
    const lane = this.#lanes.get(item.entry.roomId);
    if (lane) {
      lane.pausedUntilMs = monotonicMs() + waitMs;
      this.#requeue(item);
    }
  }

  /** Pauses all lanes for `waitMs`. In-flight messages can still be acknowledged. */
  pauseAll(waitMs: number): void {
    this.#pausedUntilMs = Math.max(this.#pausedUntilMs, monotonicMs() + waitMs);
    this.pump();
  }

  /** Sends the next message of each lane that is ready. */
  pump(): void {
    const pauseMs = this.#pausedUntilMs - monotonicMs();
    if (pauseMs > 0 && this.#link) {
      // Timers can fire a fraction of a millisecond early; `pump` then sets the timer again.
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
      // The socket's buffer is full. If it never drains, the connection closes.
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
      ...extrasOf(entry),
      ...(files && { fileIds: files.map((file) => file.fileId) }),
    };
    return this.#link?.send({ type: "send", ...message }) ?? false;
  }

  #requeue(item: OutboxItem): void {
    this.#clearInFlight(item);
    this.#options.onRequeued(item);
    this.pump();
  }

  #clearInFlight(item: OutboxItem): void {
    const lane = this.#lanes.get(item.entry.roomId);
    if (lane?.isInFlight && lane.waiting[0] === item) {
      item.timer.stop();
      lane.isInFlight = false;
      this.#inFlight--;
    }
  }
}
