import type { Message } from "../api/messages/types.js";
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
  /** A room's history cannot be had: find out whether it is still this user's. */
  readonly onStuck: (roomId: string) => void;
  readonly onError: (error: Error) => void;
}

/** Most syncs without an answer at once. */
const MAX_CONCURRENT_SYNCS = 4;

/** The largest page there is. */
const PAGE_SIZE = 200;

/** Most messages of one room that wait for those before them; what is dropped is synced again. */
const MAX_AHEAD = 200;

/** So many failed syncs of a room in a row are more than bad luck. */
const STUCK_AFTER_FAILURES = 3;

interface Stream {
  readonly roomId: string;
  /** What was handed on. */
  readonly cursor: SeqCursor;
  /** Beyond a gap, by `seq`. */
  readonly ahead: Map<number, Message>;
  sync: "none" | "queued" | "sent" | "backoff";
  readonly timer: Timer;
  readonly backoff: Backoff;
}

/**
 * Hands on the messages of each room strictly by `seq`, each once, none left out: whatever is missing
 * between what was handed on and what is known to exist is asked for with `sync`, until it is there.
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

  /** Reads the cursors; called once, before the first connection. */
  async open(): Promise<void> {
    try {
      for (const [roomId, seq] of await this.#options.cursors.load()) {
        this.#storedCursors.set(roomId, seq);
      }
    } catch (cause) {
      this.#options.onError(new KodamaError("cannot read cursors", { cause }));
    }
  }

  /** The rooms that are known by now, those with a kept cursor too. */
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
   * Where rooms stood when a connection began: after all that came before, unless the server was
   * restored from a backup. Then they go on after what that has.
   */
  resumed(positions: readonly Pick<RoomPosition, "roomId" | "lastSeq">[]): void {
    for (const { roomId, lastSeq } of positions) {
      const stream = this.#stream(roomId, lastSeq);
      if (lastSeq < stream.cursor.position) {
        stream.cursor.restart(lastSeq);
        this.#options.cursors.put(roomId, lastSeq);
        this.#options.onRestored({ roomId, lastSeq });
      }
    }
    this.positions(positions);
  }

  /** Where rooms stand on the server, or did a moment ago. */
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

  /** A page of history, asked for or not. */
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

  /** What waits here of these is not what they are now: it is synced again. */
  changed(roomId: string, messages: readonly Message[]): void {
    const ahead = this.#streams.get(roomId)?.ahead;
    for (const { seq } of messages) {
      ahead?.delete(seq);
    }
  }

  /** The server refused something, perhaps a sync; of every room when it does not say of which. */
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

  /** Hands it on if it is the next, and what waited for it; keeps it if it comes too early. */
  #accept(stream: Stream, message: Message): void {
    const order = stream.cursor.accept(message.seq);
    if (order === "next") {
      this.#deliver(stream, message);
      this.#drain(stream);
    } else if (order === "ahead" && stream.ahead.size < MAX_AHEAD) {
      stream.ahead.set(message.seq, message);
    }
  }

  /** Hands on what had come too early and is next now. */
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

  /** Moves the cursor to `seq` without handing on what is between. */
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
    // Not sent, or not answered, is the same: it is asked for again.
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
   * A sync brought nothing that could be handed on.
   *
   * @param nextSeq where the page begins, if there was one with anything in it
   */
  #onSyncFailure(stream: Stream, nextSeq: number | undefined): void {
    if (stream.sync !== "none") {
      return;
    }
    const waitMs = stream.backoff.next();
    if (stream.backoff.failures % STUCK_AFTER_FAILURES === 0) {
      if (nextSeq !== undefined && nextSeq > stream.cursor.position + 1) {
        // It has a hole, which it promises not to have. Better told than waited at for ever.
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
