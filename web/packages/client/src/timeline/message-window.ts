import { isInRoom } from "../api/messages/placement.js";
import type { Message, MessagePage } from "../api/messages/types.js";
import { SeqCursor } from "../sync/seq-cursor.js";
import { mergeNewer } from "./message-change-tracker.js";

/** Past this many messages those farthest from the reader are let go; they can be loaded again. */
const MAX_MESSAGES = 2_000;

/** How many are let go at once. */
const TRIM_SIZE = 500;

/**
 * The messages of a room that are here: in their order, without gaps, and of a bounded number, those
 * around what is being read.
 */
export class MessageWindow {
  #messages: readonly Message[] = [];
  #hasBefore = false;
  #hasAfter = false;
  /** What is being read; past all messages for their end. */
  #readingSeq = Number.POSITIVE_INFINITY;

  get messages(): readonly Message[] {
    return this.#messages;
  }

  /** Whether there are older ones than the first. */
  get hasBefore(): boolean {
    return this.#hasBefore;
  }

  /** Whether there are newer ones than the last which are not taken in. */
  get hasAfter(): boolean {
    return this.#hasAfter;
  }

  get first(): Message | undefined {
    return this.#messages[0];
  }

  get last(): Message | undefined {
    return this.#messages.at(-1);
  }

  /** 0 while there are none. */
  get lastSeq(): number {
    return this.last?.seq ?? 0;
  }

  get isReadAtEnd(): boolean {
    return !this.#hasAfter && this.#readingSeq >= this.lastSeq;
  }

  reading(seq: number): void {
    this.#readingSeq = seq;
  }

  /** The newest page, instead of what is here. */
  reset({ messages, hasMore }: MessagePage): void {
    this.#messages = messages;
    this.#hasBefore = hasMore;
    this.#hasAfter = false;
    this.#readingSeq = Number.POSITIVE_INFINITY;
  }

  /** A page that begins before a message and has it in it, instead of what is here. */
  move({ messages, hasMore }: MessagePage, seq: number): void {
    this.#messages = messages;
    this.#hasBefore = (messages[0]?.seq ?? 1) > 1;
    this.#hasAfter = hasMore;
    this.#readingSeq = seq;
  }

  /** The page before the first message. */
  prepend({ messages, hasMore }: MessagePage): void {
    this.#readingSeq = this.first?.seq ?? this.#readingSeq;
    this.#messages = [...messages, ...this.#messages];
    this.#hasBefore = hasMore && messages.length > 0;
  }

  /** The page after the last message, where `hasAfter`. */
  extend({ messages, hasMore }: MessagePage): void {
    this.#hasAfter = hasMore && messages.length > 0;
    this.#readingSeq = this.#hasAfter ? this.lastSeq : Number.POSITIVE_INFINITY;
    this.append(messages);
  }

  /** Those that follow without a gap; false when none does. */
  append(messages: readonly Message[]): boolean {
    const cursor = new SeqCursor(this.lastSeq);
    const added = messages.filter((message) => cursor.accept(message.seq) === "next");
    if (added.length > 0) {
      this.#messages = [...this.#messages, ...added];
    }
    return added.length > 0;
  }

  /** Puts newer states in the place of what is here; false when none is newer. */
  replace(states: readonly Message[]): boolean {
    const messages = [...this.#messages];
    let isChanged = false;
    for (const state of states) {
      // There are no gaps.
      const index = state.seq - (this.first?.seq ?? 0);
      const current = messages[index];
      const next = current && mergeNewer(current, state);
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

  /** What follows is not taken in any more. */
  detach(): void {
    this.#hasAfter = true;
  }

  /** Lets go of what is farthest from the reader, where there is too much. */
  trim(): void {
    const { first } = this;
    // Thread replies do not count: a long thread would push out every message that the room shows.
    if (!first || this.#messages.filter(isInRoom).length <= MAX_MESSAGES) {
      return;
    }
    if (this.#readingSeq - first.seq >= this.lastSeq - this.#readingSeq) {
      this.#messages = this.#messages.slice(TRIM_SIZE);
      this.#hasBefore = true;
    } else {
      this.#messages = this.#messages.slice(0, -TRIM_SIZE);
      this.#hasAfter = true;
    }
  }
}
