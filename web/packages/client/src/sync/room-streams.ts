import type { Message } from "../api/schemas.js";
import type { FrameSender } from "../connection/connection.js";
import type { ErrorFrame } from "../connection/frames.js";
import type { RoomPosition } from "../connection/types.js";
import { KodamaError } from "../errors.js";
import { Backoff } from "../runtime/backoff.js";
import { monotonicMs, Timer, type Timing } from "../runtime/timing.js";
import { SeqCursor } from "./seq-cursor.js";
import type { CursorStore, Gap, RestoredRoom, StartAt } from "./types.js";

export interface RoomStreamsOptions {
  readonly startAt: StartAt;
  readonly maxCatchUp: number;
  readonly cursors: CursorStore;
  readonly timing: Timing;
  readonly random: () => number;
  readonly onMessage: (message: Message) => void;
  readonly onGap: (gap: Gap) => void;
  readonly onRestored: (room: RestoredRoom) => void;
  /**
   * Called if a room cannot be synced, so that the client can check whether it still has access.
   */
  readonly onStuck: (roomId: string) => void;
  readonly onError: (error: Error) => void;
}

const MAX_CONCURRENT_SYNCS = 4;

/** The server's maximum page size. */
const PAGE_SIZE = 200;

/** The maximum number of buffered out-of-order messages per room. Dropped ones are synced later. */
const MAX_AHEAD = 200;

/** After this many consecutive failed syncs, a room counts as stuck. */
const STUCK_AFTER_FAILURES = 3;

interface Stream {
  readonly roomId: string;
  /** The position up to which messages have been delivered. */
  readonly cursor: SeqCursor;
  /** The messages received after a gap, by `seq`. */
  readonly ahead: Map<number, Message>;
  sync: "none" | "queued" | "sent" | "backoff";
  readonly timer: Timer;
  readonly backoff: Backoff;
}

/**
 * Delivers the messages of each room exactly once, in `seq` order and without gaps. Missing
 * messages are requested with `sync` until they arrive.
 */
export class RoomStreams {
  readonly #options: RoomStreamsOptions;
  readonly #streams = new Map<string, Stream>();
  readonly #syncQueue = new Set<Stream>();
  readonly #storedCursors = new Map<string, number>();
  #link: FrameSender | undefined;
  #syncsInFlight = 0;
  #pausedUntilMs = 0;
  readonly #pauseTimer = new Timer();

  constructor(options: RoomStreamsOptions) {
    this.#options = options;
  }

  /** Loads the stored cursors. Call it once, before the first connection. */
  async open(): Promise<void> {
    try {
      for (const [roomId, seq] of await this.#options.cursors.load()) {
        this.#storedCursors.set(roomId, seq);
      }
    } catch (cause) {
      this.#options.onError(new KodamaError("cannot read cursors", { cause }));
    }
  }

  /** Returns the ids of all known rooms, including those that only have a stored cursor. */
  rooms(): readonly string[] {
    return [...new Set([...this.#storedCursors.keys(), ...this.#streams.keys()])];
  }

  connected(link: FrameSender): void {
    this.#link = link;
    this.#pump();
  }

  disconnected(): void {
    this.#link = undefined;
    this.#syncsInFlight = 0;
    this.#syncQueue.clear();
    this.#pauseTimer.stop();
    for (const stream of this.#streams.values()) {
      stream.timer.stop();
      stream.sync = "none";
      stream.backoff.reset();
      stream.ahead.clear();
    }
  }

  /**
   * Applies the room positions of a new connection. A position below the local cursor means that
   * the server was restored from a backup, and the stream restarts from that position.
   */
  resumed(positions: readonly Pick<RoomPosition, "roomId" | "lastSeq">[]): void {
    for (const { roomId, lastSeq } of positions) {
      if (lastSeq < (this.position(roomId) ?? 0)) {
        this.restored(roomId, lastSeq);
      }
    }
    this.positions(positions);
  }

  /** Returns the `seq` of the last delivered message, or undefined for an unknown room. */
  position(roomId: string): number | undefined {
    return this.#streams.get(roomId)?.cursor.position ?? this.#storedCursors.get(roomId);
  }

  /** Reports a restore of a room, and continues after `survivingSeq` at the latest. */
  restored(roomId: string, survivingSeq: number): void {
    const { cursor, ahead } = this.#stream(roomId, survivingSeq);
    const lastSeq = Math.min(cursor.position, survivingSeq);
    cursor.restart(lastSeq);
    ahead.clear();
    this.#options.cursors.put(roomId, lastSeq);
    this.#options.onRestored({ roomId, lastSeq });
  }

  /** Applies room positions from the server, which may be slightly stale. */
  positions(positions: readonly Pick<RoomPosition, "roomId" | "lastSeq">[]): void {
    for (const { roomId, lastSeq } of positions) {
      const stream = this.#stream(roomId, lastSeq);
      stream.cursor.observe(lastSeq);
      this.#skip(stream, stream.cursor.newest - this.#options.maxCatchUp);
      this.#catchUp(stream);
    }
  }

  message(message: Message): void {
    const stream = this.#stream(message.roomId, message.seq - 1);
    this.#accept(stream, message);
    this.#catchUp(stream);
  }

  /** Handles a page of history, whether or not it was requested. */
  page(roomId: string, messages: readonly Message[], hasMore: boolean): void {
    const stream = this.#streams.get(roomId);
    if (!stream) {
      return;
    }
    this.#finishSync(stream);
    const before = stream.cursor.position;
    for (const message of messages) {
      this.#accept(stream, message);
    }
    const last = messages.at(-1)?.seq ?? 0;
    stream.cursor.observe(last + (hasMore ? 1 : 0));
    if (stream.cursor.position > before) {
      stream.backoff.reset();
      this.#catchUp(stream);
    } else if (stream.cursor.isBehind) {
      this.#onSyncFailure(stream, messages[0]?.seq);
    }
  }

  /** Drops the buffered copies of changed messages, so that their current state is synced. */
  changed(roomId: string, messages: readonly Message[]): void {
    const ahead = this.#streams.get(roomId)?.ahead;
    for (const { seq } of messages) {
      ahead?.delete(seq);
    }
  }

  /**
   * Handles an error frame that may refer to a sync. A transient error without a room affects all.
   */
  onError(frame: ErrorFrame): void {
    const isTransient = frame.code === "busy" || frame.code === "rate_limited";
    if (isTransient) {
      const waitMs = frame.retryAfterMs ?? this.#options.timing.backoffBaseMs;
      this.#pausedUntilMs = Math.max(this.#pausedUntilMs, monotonicMs() + waitMs);
    }
    for (const stream of this.#streams.values()) {
      const isAffected = frame.roomId === undefined ? isTransient : frame.roomId === stream.roomId;
      if (!isAffected || stream.sync !== "sent") {
        continue;
      }
      this.#finishSync(stream);
      if (isTransient) {
        this.#enqueueSync(stream);
      } else {
        this.#onSyncFailure(stream, undefined);
        this.#options.onStuck(stream.roomId);
      }
    }
    this.#pump();
  }

  remove(roomId: string): void {
    const stream = this.#streams.get(roomId);
    if (stream) {
      this.#finishSync(stream);
      this.#syncQueue.delete(stream);
      this.#streams.delete(roomId);
      this.#pump();
    }
    this.#storedCursors.delete(roomId);
    this.#options.cursors.remove(roomId);
  }

  #stream(roomId: string, lastSeq: number): Stream {
    let stream = this.#streams.get(roomId);
    if (!stream) {
      const { startAt, timing, random } = this.#options;
      const position = this.#storedCursors.get(roomId) ?? (startAt === "beginning" ? 0 : lastSeq);
      stream = {
        roomId,
        cursor: new SeqCursor(position),
        ahead: new Map(),
        sync: "none",
        timer: new Timer(),
        backoff: new Backoff(timing.backoffBaseMs, timing.backoffCapMs, random),
      };
      this.#streams.set(roomId, stream);
    }
    return stream;
  }

  /** Delivers a message and its buffered successors if it is next. Buffers it if it is early. */
  #accept(stream: Stream, message: Message): void {
    const order = stream.cursor.accept(message.seq);
    if (order === "next") {
      this.#deliver(stream, message);
      this.#drain(stream);
    } else if (order === "ahead" && stream.ahead.size < MAX_AHEAD) {
      stream.ahead.set(message.seq, message);
    }
  }

  /** Delivers the buffered messages that now follow the cursor. */
  #drain(stream: Stream): void {
    const { ahead, cursor } = stream;
    for (let next = ahead.get(cursor.position + 1); next; next = ahead.get(cursor.position + 1)) {
      cursor.accept(next.seq);
      this.#deliver(stream, next);
    }
  }

  #deliver(stream: Stream, message: Message): void {
    stream.ahead.delete(message.seq);
    this.#options.onMessage(message);
    this.#options.cursors.put(stream.roomId, message.seq);
  }

  /** Moves the cursor to `seq`, and reports the skipped messages as a gap. */
  #skip(stream: Stream, seq: number): void {
    const { position } = stream.cursor;
    if (seq > position) {
      const gap = { roomId: stream.roomId, fromSeq: position + 1, toSeq: seq };
      stream.cursor.skipTo(seq);
      for (const bufferedSeq of [...stream.ahead.keys()]) {
        if (bufferedSeq <= seq) {
          stream.ahead.delete(bufferedSeq);
        }
      }
      this.#options.onGap(gap);
      this.#options.cursors.put(stream.roomId, seq);
      this.#drain(stream);
    }
  }

  // -------------------------------------------------------------------------------------------
  // Syncs

  #catchUp(stream: Stream): void {
    if (stream.cursor.isBehind && stream.sync === "none") {
      this.#enqueueSync(stream);
      this.#pump();
    }
  }

  #enqueueSync(stream: Stream): void {
    stream.sync = "queued";
    this.#syncQueue.add(stream);
  }

  #pump(): void {
    const waitMs = this.#pausedUntilMs - monotonicMs();
    if (waitMs > 0) {
      this.#pauseTimer.set(waitMs, () => this.#pump());
      return;
    }
    for (const stream of this.#syncQueue) {
      if (!this.#link || this.#syncsInFlight >= MAX_CONCURRENT_SYNCS) {
        return;
      }
      this.#syncQueue.delete(stream);
      stream.sync = "none";
      if (stream.cursor.isBehind) {
        this.#sendSync(this.#link, stream);
      }
    }
  }

  #sendSync(link: FrameSender, stream: Stream): void {
    stream.sync = "sent";
    this.#syncsInFlight++;
    link.send({
      type: "sync",
      roomId: stream.roomId,
      afterSeq: stream.cursor.position,
      limit: PAGE_SIZE,
    });
    // The timeout covers both a failed send and a missing response.
    stream.timer.set(this.#options.timing.syncTimeoutMs, () => {
      this.#finishSync(stream);
      this.#onSyncFailure(stream, undefined);
    });
  }

  #finishSync(stream: Stream): void {
    stream.timer.stop();
    if (stream.sync === "sent") {
      this.#syncsInFlight--;
    }
    if (stream.sync !== "queued") {
      stream.sync = "none";
    }
    this.#pump();
  }

  /**
   * Handles a sync that produced no deliverable message.
   *
   * @param nextSeq the first `seq` of the page, if a non-empty page arrived
   */
  #onSyncFailure(stream: Stream, nextSeq: number | undefined): void {
    if (stream.sync !== "none") {
      return;
    }
    const waitMs = stream.backoff.next();
    if (stream.backoff.failures % STUCK_AFTER_FAILURES === 0) {
      if (nextSeq !== undefined && nextSeq > stream.cursor.position + 1) {
        // The history has a gap, despite the server's guarantee. Report it rather than wait
        // forever.
        this.#skip(stream, nextSeq - 1);
      } else {
        this.#options.onStuck(stream.roomId);
      }
    }
    stream.sync = "backoff";
    stream.timer.set(waitMs, () => {
      stream.sync = "none";
      this.#catchUp(stream);
    });
  }
}
