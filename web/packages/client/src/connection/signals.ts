import type { Message } from "../api/schemas.js";
import { KodamaError } from "../errors.js";
import { monotonicMs, Timer, type Timing } from "../runtime/timing.js";
import type { FrameSender } from "./connection.js";
import type { ErrorFrame } from "./frames.js";
import { ProfileWatch } from "./profile-watch.js";
import type { MarkedUnread, ReadMark, Typing, Welcome } from "./types.js";

export interface SignalsOptions {
  readonly userId: string;
  readonly timing: Timing;
  readonly onTyping: (typing: Typing) => void;
  readonly onError: (error: Error) => void;
}

/** The maximum number of users whose presence one connection can watch. */
const MAX_WATCHED_USERS = 1_000;

/** The maximum number of rooms that one connection can focus. */
const MAX_FOCUSED_ROOMS = 10;

/** The maximum number of read markers per batch. The server allows about 20 signals per second. */
const READ_BATCH_SIZE = 5;

/** The maximum number of tracked typing indicators. Further ones are not reported. */
const MAX_TYPING_USERS = 500;

/**
 * Handles read markers, typing indicators, focus and presence. Read markers, the focus and the
 * presence subscription are resent after a reconnect until the server has them. Typing indicators
 * are not.
 */
export class Signals {
  readonly profiles: ProfileWatch;
  readonly #options: SignalsOptions;
  #link: FrameSender | undefined;
  #pausedUntilMs = 0;

  /** The read markers that the server has not confirmed, by room id. */
  readonly #unconfirmedReads = new Map<string, number>();
  /** The rooms in `#unconfirmedReads` whose marker still has to be sent. */
  readonly #unsentReads = new Set<string>();
  readonly #readTimer = new Timer();

  #watched: readonly string[] = [];
  readonly #watchTimer = new Timer();

  #focused: readonly string[] = [];
  /** Whether the server of the current connection accepted the feature `focus`. */
  #hasFocus = false;
  readonly #focusTimer = new Timer();

  /**
   * The rooms in which this user is typing, with the time of the last frame and the expiry timer.
   */
  readonly #ownTyping = new Map<string, { sentAtMs: number; readonly timer: Timer }>();
  readonly #othersTyping = new Map<string, { readonly typing: Typing; readonly timer: Timer }>();

  constructor(options: SignalsOptions) {
    this.#options = options;
    this.profiles = new ProfileWatch(options);
  }

  connected(link: FrameSender, { rooms, features }: Welcome): void {
    this.#link = link;
    this.#hasFocus = !!features?.includes("focus");
    this.profiles.setLink(features?.includes("profiles") ? link : undefined);
    if (this.#focused.length > 0) {
      this.#sendFocus();
    }
    for (const { roomId, readSeq } of rooms) {
      this.#confirmRead(roomId, readSeq);
    }
    this.#resendReads();
    if (this.#watched.length > 0) {
      this.#sendWatched();
    }
  }

  disconnected(): void {
    this.#link = undefined;
    this.profiles.setLink(undefined);
    this.#readTimer.stop();
    this.#watchTimer.stop();
    this.#hasFocus = false;
    this.#focusTimer.stop();
    for (const own of this.#ownTyping.values()) {
      own.timer.stop();
    }
    this.#ownTyping.clear();
    for (const key of [...this.#othersTyping.keys()]) {
      this.#stopTyping(key);
    }
  }

  /** Handles an error frame, which may or may not refer to a signal. */
  onError(frame: ErrorFrame): void {
    if (frame.roomId !== undefined && frame.code === "not_member") {
      this.#unconfirmedReads.delete(frame.roomId);
      this.#unsentReads.delete(frame.roomId);
    } else if (frame.code === "rate_limited" || frame.code === "busy") {
      this.#pausedUntilMs =
        monotonicMs() + (frame.retryAfterMs ?? this.#options.timing.backoffBaseMs);
      this.#resendReads();
      if (frame.code === "rate_limited") {
        this.profiles.resend(this.#pausedUntilMs);
      }
      this.#focusTimer.set(this.#pausedUntilMs - monotonicMs(), () => this.#sendFocus());
      if (this.#watched.length > 0) {
        this.#watchTimer.set(this.#pausedUntilMs - monotonicMs(), () => this.#sendWatched());
      }
    }
  }

  // -------------------------------------------------------------------------------------------
  // Read markers

  read(roomId: string, seq: number): void {
    if (seq > (this.#unconfirmedReads.get(roomId) ?? 0)) {
      this.#unconfirmedReads.set(roomId, seq);
      this.#unsentReads.add(roomId);
      this.#flushReads();
    }
  }

  /** Handles a `read` frame. A frame for this user confirms the pending marker. */
  onRead(mark: ReadMark): void {
    if (mark.userId === this.#options.userId) {
      this.#confirmRead(mark.roomId, mark.seq);
    }
  }

  /**
   * An earlier read must not undo this after a reconnect. While offline, the messages before the new
   * marker stay read.
   */
  onUnread({ roomId, readSeq }: MarkedUnread): void {
    const seq = this.#unconfirmedReads.get(roomId) ?? 0;
    this.#unconfirmedReads.delete(roomId);
    this.#unsentReads.delete(roomId);
    if (!this.#link) {
      this.read(roomId, Math.min(seq, readSeq));
    }
  }

  #confirmRead(roomId: string, seq: number): void {
    if (seq >= (this.#unconfirmedReads.get(roomId) ?? Number.POSITIVE_INFINITY)) {
      this.#unconfirmedReads.delete(roomId);
      this.#unsentReads.delete(roomId);
    }
  }

  #resendReads(): void {
    for (const roomId of this.#unconfirmedReads.keys()) {
      this.#unsentReads.add(roomId);
    }
    this.#flushReads();
  }

  /** Sends a batch of read markers immediately, and then at most one batch per interval. */
  #flushReads(): void {
    if (!this.#link || this.#readTimer.isSet || this.#unsentReads.size === 0) {
      return;
    }
    const pauseMs = this.#pausedUntilMs - monotonicMs();
    if (pauseMs <= 0) {
      for (const roomId of [...this.#unsentReads].slice(0, READ_BATCH_SIZE)) {
        const seq = this.#unconfirmedReads.get(roomId);
        if (seq === undefined || this.#link.send({ type: "read", roomId, seq })) {
          this.#unsentReads.delete(roomId);
        }
      }
    }
    this.#readTimer.set(Math.max(pauseMs, this.#options.timing.signalIntervalMs), () =>
      this.#flushReads(),
    );
  }

  // -------------------------------------------------------------------------------------------
  // Focus

  focus(roomIds: readonly string[]): void {
    const unique = [...new Set(roomIds)];
    if (unique.length > MAX_FOCUSED_ROOMS) {
      this.#options.onError(new KodamaError(`cannot focus more than ${MAX_FOCUSED_ROOMS} rooms`));
      unique.length = MAX_FOCUSED_ROOMS;
    }
    if (unique.join() === this.#focused.join()) {
      return;
    }
    this.#focused = unique;
    if (!this.#focusTimer.isSet) {
      this.#sendFocus();
    }
    for (const [key, { typing }] of [...this.#othersTyping]) {
      if (this.#isOutOfFocus(typing.roomId)) {
        this.#stopTyping(key);
      }
    }
  }

  #isOutOfFocus(roomId: string): boolean {
    return this.#hasFocus && !this.#focused.includes(roomId);
  }

  /** Not throttled, because the application fetches the read markers right after it. */
  #sendFocus(): void {
    if (this.#hasFocus && !this.#link?.send({ type: "focus", roomIds: this.#focused })) {
      this.#focusTimer.set(this.#options.timing.signalIntervalMs, () => this.#sendFocus());
    }
  }

  // -------------------------------------------------------------------------------------------
  // Presence

  watch(userIds: readonly string[]): void {
    const unique = [...new Set(userIds)];
    if (unique.length > MAX_WATCHED_USERS) {
      this.#options.onError(new KodamaError(`cannot watch more than ${MAX_WATCHED_USERS} users`));
      unique.length = MAX_WATCHED_USERS;
    }
    unique.sort();
    if (unique.join() === this.#watched.join()) {
      return;
    }
    this.#watched = unique;
    this.profiles.setPresence(unique);
    if (this.#link && !this.#watchTimer.isSet) {
      this.#sendWatched();
    }
  }

  /** Sends the presence subscription immediately, and then at most once per interval. */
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
    const own = this.#ownTyping.get(roomId);
    if (!isTyping) {
      if (own) {
        own.timer.stop();
        this.#ownTyping.delete(roomId);
        this.#link?.send({ type: "typing", roomId, isTyping: false });
      }
      return;
    }
    const now = monotonicMs();
    const { typingRepeatMs } = this.#options.timing;
    if (!this.#link || this.#pausedUntilMs > now) {
      return;
    }
    const current = own ?? { sentAtMs: Number.NEGATIVE_INFINITY, timer: new Timer() };
    if (now - current.sentAtMs >= typingRepeatMs) {
      current.sentAtMs = now;
      this.#link.send({ type: "typing", roomId, isTyping: true });
    }
    this.#ownTyping.set(roomId, current);
    current.timer.set(typingRepeatMs * 1.5, () => this.typing(roomId, false));
  }

  onTyping({ roomId, userId, isTyping }: Typing): void {
    const key = typingKey(roomId, userId);
    const known = this.#othersTyping.get(key);
    // A frame can be in flight when its room leaves the focus. No frame would end that indicator.
    if (!isTyping || this.#isOutOfFocus(roomId)) {
      this.#stopTyping(key);
      return;
    }
    if (!known && this.#othersTyping.size >= MAX_TYPING_USERS) {
      return;
    }
    const entry = known ?? { typing: { roomId, userId, isTyping }, timer: new Timer() };
    entry.timer.set(this.#options.timing.typingExpiryMs, () => this.#stopTyping(key));
    if (!known) {
      this.#othersTyping.set(key, entry);
      this.#options.onTyping(entry.typing);
    }
  }

  /** Clears the typing indicator of a message's sender. */
  onMessage({ roomId, userId }: Message): void {
    this.#stopTyping(typingKey(roomId, userId));
  }

  remove(roomId: string): void {
    this.#unconfirmedReads.delete(roomId);
    this.#unsentReads.delete(roomId);
    this.#ownTyping.get(roomId)?.timer.stop();
    this.#ownTyping.delete(roomId);
    for (const [key, { typing }] of [...this.#othersTyping]) {
      if (typing.roomId === roomId) {
        this.#stopTyping(key);
      }
    }
  }

  #stopTyping(key: string): void {
    const entry = this.#othersTyping.get(key);
    if (entry) {
      entry.timer.stop();
      this.#othersTyping.delete(key);
      this.#options.onTyping({ ...entry.typing, isTyping: false });
    }
  }
}

function typingKey(roomId: string, userId: string): string {
  return `${roomId} ${userId}`;
}
