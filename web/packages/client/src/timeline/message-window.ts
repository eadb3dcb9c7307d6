import { isInRoom } from "../api/messages/placement.js";
import type { Message, MessagePage } from "../api/schemas.js";
import { SeqCursor } from "../sync/seq-cursor.js";
import { mergeNewer } from "./message-change-tracker.js";
import type { TimelineSnapshot } from "./types.js";

/** A page that follows the window. */
export interface NextPage extends MessagePage {
  /** Present if the page omits thread replies. It has all other messages of this range. */
  readonly withoutReplies?: { readonly afterSeq: number; readonly upToSeq: number };
}

/** Above this size, the messages farthest from the reading position are evicted. */
const MAX_MESSAGES = 2_000;

/** The number of messages evicted at a time. */
const TRIM_SIZE = 500;

/** This many positions at one end of the window are a run of replies if the room shows fewer than `MIN_SHOWN`. */
const RUN_LENGTH = 25;
const MIN_SHOWN = 3;

/**
 * A bounded and ordered range of a room's messages around the reading position. It can lack only
 * replies that appear in their thread alone.
 */
export class MessageWindow {
  #messages: readonly Message[] = [];
  #hasBefore = false;
  #hasAfter = false;
  #expiredSeq = 0;
  /** The replies between the last message and this position were skipped. */
  #skippedSeq = 0;
  /** The reading position. A value beyond all messages means the end. */
  #readingSeq = Number.POSITIVE_INFINITY;

  get messages(): readonly Message[] {
    return this.#messages;
  }

  /** Whether the room has messages before the window. */
  get hasBefore(): boolean {
    return this.#hasBefore;
  }

  /** Whether the room has messages after the window. Live messages are then not appended. */
  get hasAfter(): boolean {
    return this.#hasAfter;
  }

  get first(): Message | undefined {
    return this.#messages[0];
  }

  get last(): Message | undefined {
    return this.#messages.at(-1);
  }

  /** The `seq` after which messages are appended, also if the window is empty. */
  get lastSeq(): number {
    return Math.max(this.last?.seq ?? this.#expiredSeq, this.#skippedSeq);
  }

  /** Returns `skippedSeq` if the window ends with skipped replies. */
  get skipped(): Pick<TimelineSnapshot, "skippedSeq"> {
    return this.#skippedSeq > (this.last?.seq ?? 0) ? { skippedSeq: this.#skippedSeq } : {};
  }

  get startsWithReplies(): boolean {
    return this.#isRunOfReplies(this.first?.seq ?? 0);
  }

  get endsWithReplies(): boolean {
    return this.#isRunOfReplies(this.lastSeq - RUN_LENGTH + 1);
  }

  /** The window holds no messages up to this one. */
  get expiredSeq(): number {
    return this.#expiredSeq;
  }

  get readingSeq(): number {
    return this.#readingSeq;
  }

  get isReadAtEnd(): boolean {
    return !this.#hasAfter && this.#readingSeq >= this.lastSeq;
  }

  reading(seq: number): void {
    this.#readingSeq = seq;
  }

  /** Whether `seq` is within the window. It may be a skipped reply. */
  has(seq: number): boolean {
    return seq <= this.lastSeq && seq >= (this.first?.seq ?? Number.POSITIVE_INFINITY);
  }

  snapshot(roomId: string, rev: number): TimelineSnapshot {
    const { messages, hasBefore, hasAfter, expiredSeq } = this;
    return { roomId, messages, rev, hasBefore, hasAfter, expiredSeq, ...this.skipped };
  }

  /** Replaces the content with a snapshot, to be read at `seq` or else at its end. */
  restore(snapshot: TimelineSnapshot, seq = Number.POSITIVE_INFINITY): void {
    this.#messages = snapshot.messages;
    this.#skippedSeq = snapshot.skippedSeq ?? 0;
    this.#hasBefore = snapshot.hasBefore;
    this.#hasAfter = snapshot.hasAfter;
    this.#readingSeq = seq;
    this.expire(Math.max(this.#expiredSeq, snapshot.expiredSeq));
  }

  /** Replaces the content with the newest page. */
  reset({ messages, hasMore }: MessagePage): void {
    this.#messages = messages;
    this.#skippedSeq = 0;
    this.#hasBefore = hasMore;
    this.#hasAfter = false;
    this.#readingSeq = Number.POSITIVE_INFINITY;
    this.expire(this.#expiredSeq);
  }

  /** Replaces the content with a page that contains `seq`. */
  move({ messages, hasMore }: MessagePage, seq: number): void {
    this.#messages = messages;
    this.#skippedSeq = 0;
    this.#hasBefore = (messages[0]?.seq ?? 1) > 1;
    this.#hasAfter = hasMore;
    this.#readingSeq = seq;
    this.expire(this.#expiredSeq);
  }

  /** Adds the page before the first message, without the part that overlaps the window. */
  prepend({ messages, hasMore }: MessagePage): void {
    const firstSeq = this.first?.seq ?? this.#readingSeq;
    this.#readingSeq = firstSeq;
    this.#messages = [...messages.filter(({ seq }) => seq < firstSeq), ...this.#messages];
    this.#hasBefore = hasMore && messages.length > 0;
    this.expire(this.#expiredSeq);
  }

  /** Adds the page after the last message. Call it only if `hasAfter` is true. */
  extend(page: NextPage): void {
    this.#hasAfter = page.hasMore && page.messages.length > 0;
    this.#readingSeq = this.#hasAfter ? this.lastSeq : Number.POSITIVE_INFINITY;
    this.appendPage(page);
  }

  /** Appends a page. One without replies is ignored unless it starts within the window. */
  appendPage({ messages, withoutReplies }: NextPage): void {
    const { lastSeq } = this;
    if (!withoutReplies) {
      this.append(messages);
    } else if (withoutReplies.afterSeq <= lastSeq) {
      this.#messages = [...this.#messages, ...messages.filter(({ seq }) => seq > lastSeq)];
      this.#skippedSeq = Math.max(this.#skippedSeq, withoutReplies.upToSeq);
    }
  }

  /** Appends the messages that follow without a gap. Returns whether any were appended. */
  append(messages: readonly Message[]): boolean {
    const cursor = new SeqCursor(this.lastSeq);
    const added = messages.filter((message) => cursor.accept(message.seq) === "next");
    if (added.length > 0) {
      this.#messages = [...this.#messages, ...added];
    }
    return added.length > 0;
  }

  /** Replaces messages with newer states. Returns whether any were replaced. */
  replace(states: readonly Message[]): boolean {
    const messages = [...this.#messages];
    let isChanged = false;
    for (const state of states) {
      const index = this.#indexOf(state.seq);
      const current = messages[index];
      const next = current?.seq === state.seq && mergeNewer(current, state);
      if (next && next !== current) {
        messages[index] = next;
        isChanged = true;
      }
    }
    if (isChanged) {
      this.#messages = messages;
    }
    return isChanged;
  }

  /** Removes the messages up to `seq`, also from later pages. Returns whether anything changed. */
  expire(seq: number): boolean {
    const isChanged = seq !== this.#expiredSeq;
    const firstSeq = this.first?.seq ?? 0;
    this.#expiredSeq = seq;
    this.#hasBefore &&= firstSeq > seq + 1;
    if (firstSeq <= seq) {
      this.#messages = this.#messages.filter((message) => message.seq > seq);
    }
    return isChanged;
  }

  /** Keeps at most `size` messages: those around `seq`, or else the last ones. */
  crop(size: number, seq = Number.POSITIVE_INFINITY): void {
    const excess = this.#messages.length - size;
    if (excess > 0) {
      const start = Math.min(excess, Math.max(0, this.#indexOf(seq) - size / 2));
      this.#skippedSeq = start < excess ? 0 : this.#skippedSeq;
      this.#messages = this.#messages.slice(start, start + size);
      this.#hasBefore ||= start > 0;
      this.#hasAfter ||= start < excess;
    }
  }

  /** Detaches the window from the end of the room, so that live messages are not appended. */
  detach(): void {
    this.#hasAfter = true;
  }

  /** Evicts the messages farthest from the reading position if the window is too large. */
  trim(): void {
    // Thread replies do not count: a long thread would push out every message that the room shows.
    if (this.#messages.filter(isInRoom).length <= MAX_MESSAGES) {
      return;
    }
    if (2 * this.#indexOf(this.#readingSeq) >= this.#messages.length - 1) {
      this.#messages = this.#messages.slice(TRIM_SIZE);
      this.#hasBefore = true;
    } else {
      this.#messages = this.#messages.slice(0, -TRIM_SIZE);
      this.#skippedSeq = 0;
      this.#hasAfter = true;
    }
  }

  /** Returns the index of the first message from `seq` on, or else the length. */
  #indexOf(seq: number): number {
    let low = 0;
    for (let high = this.#messages.length; low < high;) {
      const middle = (low + high) >> 1;
      if ((this.#messages[middle]?.seq ?? seq) < seq) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  #isRunOfReplies(fromSeq: number): boolean {
    const run = this.#messages.slice(this.#indexOf(fromSeq), this.#indexOf(fromSeq + RUN_LENGTH));
    const isLoaded = this.has(fromSeq) && this.has(fromSeq + RUN_LENGTH - 1);
    return isLoaded && run.filter(isInRoom).length < MIN_SHOWN;
  }
}

/** Returns the last messages of a snapshot that have no skipped replies between them. */
export function consecutive({ skippedSeq: _, ...snapshot }: TimelineSnapshot): TimelineSnapshot {
  const { messages } = snapshot;
  const offset = (messages.at(-1)?.seq ?? 0) - (messages.length - 1);
  const start = messages.findIndex(({ seq }, index) => seq === offset + index);
  return start > 0 ? { ...snapshot, messages: messages.slice(start), hasBefore: true } : snapshot;
}
