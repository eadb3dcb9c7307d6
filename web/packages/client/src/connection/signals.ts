import type { Message } from "../api/messages/types.js";
import { KodamaError } from "../errors.js";
import { monotonicMs, Timer, type Timing } from "../runtime/timing.js";
import type { Link } from "./connection.js";
import type { ErrorFrame } from "./frames.js";
import type { MarkedUnread, ReadMark, RoomPosition, Typing } from "./types.js";

export interface SignalsOptions {
  readonly userId: string;
  readonly timing: Timing;
  readonly onTyping: (typing: Typing) => void;
  readonly onError: (error: Error) => void;
}

/** Most users whose presence one connection may watch. */
const MAX_WATCHED = 1_000;

/** Most read marks sent at once; the server takes some 20 signals a second. */
const MAX_READS = 5;

/** Most people of whom it is remembered that they type; what others do is not told. */
const MAX_TYPING = 500;

/**
 * What is of the moment: read marks, typing, presence. Read marks and the list of watched users are
 * wishes that outlive a connection, and are repeated until they are fulfilled; typing is not.
 */
export class Signals {
  readonly #options: SignalsOptions;
  #link: Link | undefined;
  #heldUntilMs = 0;

  /** How far the user has read, where the server has not said that it knows. */
  readonly #reads = new Map<string, number>();
  /** Of those, the ones to be sent. */
  readonly #unsent = new Set<string>();
  readonly #readTimer = new Timer();

  #watched: readonly string[] = [];
  readonly #watchTimer = new Timer();

  /** Where this user types: when it was last said, and what ends it. */
  readonly #own = new Map<string, { saidAtMs: number; readonly timer: Timer }>();
  readonly #others = new Map<string, { readonly typing: Typing; readonly timer: Timer }>();

  constructor(options: SignalsOptions) {
    this.#options = options;
  }

  connected(link: Link, positions: readonly RoomPosition[]): void {
    this.#link = link;
    for (const { roomId, readSeq } of positions) {
      this.#fulfilled(roomId, readSeq);
    }
    this.#repeatReads();
    if (this.#watched.length > 0) {
      this.#sendWatched();
    }
  }

  disconnected(): void {
    this.#link = undefined;
    this.#readTimer.stop();
    this.#watchTimer.stop();
    for (const own of this.#own.values()) {
      own.timer.stop();
    }
    this.#own.clear();
    for (const key of [...this.#others.keys()]) {
      this.#stopped(key);
    }
  }

  /** The server refused something, perhaps one of these. */
  refused(frame: ErrorFrame): void {
    if (frame.roomId !== undefined && frame.code === "not_member") {
      this.#reads.delete(frame.roomId);
      this.#unsent.delete(frame.roomId);
    } else if (frame.code === "rate_limited" || frame.code === "busy") {
      this.#heldUntilMs =
        monotonicMs() + (frame.retryAfterMs ?? this.#options.timing.backoffBaseMs);
      this.#repeatReads();
      if (this.#watched.length > 0) {
        this.#watchTimer.set(this.#heldUntilMs - monotonicMs(), () => this.#sendWatched());
      }
    }
  }

  // -------------------------------------------------------------------------------------------
  // Read marks

  read(roomId: string, seq: number): void {
    if (seq > (this.#reads.get(roomId) ?? 0)) {
      this.#reads.set(roomId, seq);
      this.#unsent.add(roomId);
      this.#flushReads();
    }
  }

  /** Somebody has read; when it is this user, the server knows. */
  heardRead(mark: ReadMark): void {
    if (mark.userId === this.#options.userId) {
      this.#fulfilled(mark.roomId, mark.seq);
    }
  }

  /**
   * An earlier read must not undo this after a reconnect. While offline, the messages before the new
   * marker stay read.
   */
  heardUnread({ roomId, readSeq }: MarkedUnread): void {
    const seq = this.#reads.get(roomId) ?? 0;
    this.#reads.delete(roomId);
    this.#unsent.delete(roomId);
    if (!this.#link) {
      this.read(roomId, Math.min(seq, readSeq));
    }
  }

  #fulfilled(roomId: string, seq: number): void {
    if (seq >= (this.#reads.get(roomId) ?? Number.POSITIVE_INFINITY)) {
      this.#reads.delete(roomId);
      this.#unsent.delete(roomId);
    }
  }

  #repeatReads(): void {
    for (const roomId of this.#reads.keys()) {
      this.#unsent.add(roomId);
    }
    this.#flushReads();
  }

  /** At once, then no more often than the interval, with what has come together by then. */
  #flushReads(): void {
    if (!this.#link || this.#readTimer.isSet || this.#unsent.size === 0) {
      return;
    }
    const heldMs = this.#heldUntilMs - monotonicMs();
    if (heldMs <= 0) {
      for (const roomId of [...this.#unsent].slice(0, MAX_READS)) {
        const seq = this.#reads.get(roomId);
        if (seq === undefined || this.#link.send({ type: "read", roomId, seq })) {
          this.#unsent.delete(roomId);
        }
      }
    }
    this.#readTimer.set(Math.max(heldMs, this.#options.timing.signalIntervalMs), () =>
      this.#flushReads(),
    );
  }

  // -------------------------------------------------------------------------------------------
  // Presence

  watch(userIds: readonly string[]): void {
    const wanted = [...new Set(userIds)];
    if (wanted.length > MAX_WATCHED) {
      this.#options.onError(
        new KodamaError(`${wanted.length} users to watch; the first ${MAX_WATCHED} are`),
      );
      wanted.length = MAX_WATCHED;
    }
    wanted.sort();
    if (wanted.join() === this.#watched.join()) {
      return;
    }
    this.#watched = wanted;
    if (this.#link && !this.#watchTimer.isSet) {
      this.#sendWatched();
    }
  }

  /** At once, then no more often than the interval. */
  #sendWatched(): void {
    const sent = this.#watched;
    const isSent = this.#link?.send({ type: "watch_presence", userIds: sent });
    this.#watchTimer.set(this.#options.timing.signalIntervalMs, () => {
      if (this.#link && (!isSent || sent !== this.#watched)) {
        this.#sendWatched();
      }
    });
  }

  // -------------------------------------------------------------------------------------------
  // Typing

  typing(roomId: string, isTyping: boolean): void {
    const own = this.#own.get(roomId);
    if (!isTyping) {
      if (own) {
        own.timer.stop();
        this.#own.delete(roomId);
        this.#link?.send({ type: "typing", roomId, isTyping: false });
      }
      return;
    }
    const now = monotonicMs();
    const { typingRepeatMs } = this.#options.timing;
    if (!this.#link || this.#heldUntilMs > now) {
      return;
    }
    const current = own ?? { saidAtMs: Number.NEGATIVE_INFINITY, timer: new Timer() };
    if (now - current.saidAtMs >= typingRepeatMs) {
      current.saidAtMs = now;
      this.#link.send({ type: "typing", roomId, isTyping: true });
    }
    this.#own.set(roomId, current);
    current.timer.set(typingRepeatMs * 1.5, () => this.typing(roomId, false));
  }

  heardTyping({ roomId, userId, isTyping }: Typing): void {
    const key = typingKey(roomId, userId);
    const known = this.#others.get(key);
    if (!isTyping) {
      this.#stopped(key);
      return;
    }
    if (!known && this.#others.size >= MAX_TYPING) {
      return;
    }
    const entry = known ?? { typing: { roomId, userId, isTyping }, timer: new Timer() };
    entry.timer.set(this.#options.timing.typingExpiryMs, () => this.#stopped(key));
    if (!known) {
      this.#others.set(key, entry);
      this.#options.onTyping(entry.typing);
    }
  }

  /** Who has sent a message types it no more. */
  heardMessage({ roomId, userId }: Message): void {
    this.#stopped(typingKey(roomId, userId));
  }

  roomRemoved(roomId: string): void {
    this.#reads.delete(roomId);
    this.#unsent.delete(roomId);
    this.#own.get(roomId)?.timer.stop();
    this.#own.delete(roomId);
    for (const [key, { typing }] of [...this.#others]) {
      if (typing.roomId === roomId) {
        this.#stopped(key);
      }
    }
  }

  #stopped(key: string): void {
    const entry = this.#others.get(key);
    if (entry) {
      entry.timer.stop();
      this.#others.delete(key);
      this.#options.onTyping({ ...entry.typing, isTyping: false });
    }
  }
}

function typingKey(roomId: string, userId: string): string {
  return `${roomId} ${userId}`;
}
